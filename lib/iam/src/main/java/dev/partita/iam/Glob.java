package dev.partita.iam;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A pattern of characters and the wildcards {@code *} and {@code ?}, without variables. */
final class Glob {
  static final int ANY_TEXT = -1;
  static final int ANY_CHARACTER = -2;

  /** An ARN has six parts; only the last may contain colons. */
  static final int ARN_COLONS = 5;

  /** UTF-16 units and wildcards. */
  private final int[] tokens;

  /** The positions of the first colons, at most {@link #ARN_COLONS}. */
  private final int[] colons;

  Glob(int[] tokens) {
    this.tokens = tokens;
    int[] found = new int[ARN_COLONS];
    int count = 0;
    for (int at = 0; at < tokens.length && count < ARN_COLONS; at++) {
      if (tokens[at] == ':') {
        found[count++] = at;
      }
    }
    this.colons = Arrays.copyOf(found, count);
  }

  static Glob of(String pattern) {
    return new Glob(pattern.chars().map(Glob::token).toArray());
  }

  static int token(int character) {
    return character == '*' ? ANY_TEXT : character == '?' ? ANY_CHARACTER : character;
  }

  boolean matches(String text, Evaluation work) {
    return matches(0, tokens.length, text, 0, text.length(), work);
  }

  /** Matches an ARN part by part. Parts that the pattern lacks at its end match anything. */
  boolean matchesArn(String arn, Evaluation work) {
    if (!isArn(arn)) {
      return false;
    }
    int from = 0;
    int start = 0;
    for (int part = 0; part <= colons.length; part++) {
      int to = part < colons.length ? colons[part] : tokens.length;
      int end = part < ARN_COLONS ? arn.indexOf(':', start) : arn.length();
      if (!matches(from, to, arn, start, end, work)) {
        return false;
      }
      from = to + 1;
      start = end + 1;
    }
    return true;
  }

  static boolean isArn(String text) {
    int at = text.startsWith("arn:") ? 0 : -1;
    for (int colon = 0; colon < ARN_COLONS && at >= 0; colon++) {
      at = text.indexOf(':', at + 1);
    }
    return at >= 0;
  }

  boolean hasAllArnParts() {
    return colons.length == ARN_COLONS;
  }

  /** The only text that matches; null if there are wildcards. */
  @Nullable String literal() {
    StringBuilder text = new StringBuilder(tokens.length);
    for (int token : tokens) {
      if (token < 0) {
        return null;
      }
      text.append((char) token);
    }
    return text.toString();
  }

  /** Only the latest {@code *} is ever extended, so there is no recursion. */
  private boolean matches(int from, int to, String text, int start, int end, Evaluation work) {
    int token = from;
    int at = start;
    int afterStar = -1;
    int retryAt = start;
    work.spend(1);
    while (at < end) {
      work.spend(1);
      if (token < to && tokens[token] == ANY_TEXT) {
        afterStar = ++token;
        retryAt = at;
        if (token == to) {
          return true;
        }
      } else if (token < to && tokens[token] == ANY_CHARACTER) {
        token++;
        at += Character.charCount(text.codePointAt(at));
      } else if (token < to && tokens[token] == text.charAt(at)) {
        token++;
        at++;
      } else if (afterStar >= 0) {
        token = afterStar;
        retryAt += Character.charCount(text.codePointAt(retryAt));
        at = retryAt;
      } else {
        return false;
      }
    }
    while (token < to && tokens[token] == ANY_TEXT) {
      work.spend(1);
      token++;
    }
    return token == to;
  }
}
