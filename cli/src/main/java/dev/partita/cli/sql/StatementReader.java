package dev.partita.cli.sql;

import java.util.ArrayList;
import java.util.List;

/** Splits text into statements. A statement ends with a semicolon outside quotes and comments. */
final class StatementReader {
  private StatementReader() {}

  /**
   * The statements in a text.
   *
   * @param statements the complete ones, without their semicolons; none is blank
   * @param remainder the text after the last semicolon, which may end inside a literal
   */
  record Statements(List<String> statements, String remainder) {
    /** The remainder as a statement of its own. */
    String rest() {
      return remainder.strip();
    }

    /** Whether a statement has begun but not ended. Comments do not count. */
    boolean isOpen() {
      return !isBlank(remainder);
    }
  }

  static Statements read(String text) {
    List<String> statements = new ArrayList<>();
    int start = 0;
    int next = 0;
    while (next < text.length()) {
      if (text.charAt(next) == ';') {
        String statement = text.substring(start, next).strip();
        if (!isBlank(statement)) {
          statements.add(statement);
        }
        start = next + 1;
        next = start;
      } else {
        next = tokenEnd(text, next);
      }
    }
    return new Statements(statements, text.substring(start));
  }

  /** Whether a statement only reads. */
  static boolean isSelect(String statement) {
    return statement.regionMatches(true, begin(statement), "select", 0, "select".length());
  }

  private static boolean isBlank(String text) {
    return begin(text) == text.length();
  }

  /** The position of the first character that is neither space nor part of a comment. */
  private static int begin(String text) {
    int next = 0;
    while (next < text.length()
        && (Character.isWhitespace(text.charAt(next)) || isComment(text, next))) {
      next = tokenEnd(text, next);
    }
    return next;
  }

  private static boolean isComment(String text, int start) {
    // An unclosed comment counts as a statement, so that it fails instead of hiding the rest.
    return text.startsWith("--", start)
        || (text.startsWith("/*", start) && text.indexOf("*/", start + 2) >= 0);
  }

  /** The end of a quoted text, a comment or a single character. */
  private static int tokenEnd(String text, int start) {
    char first = text.charAt(start);
    if (first == '\'' || first == '"' || first == '`') {
      return after(text, String.valueOf(first), start + 1);
    }
    if (text.startsWith("--", start)) {
      return after(text, "\n", start);
    }
    return text.startsWith("/*", start) ? after(text, "*/", start + 2) : start + 1;
  }

  private static int after(String text, String end, int from) {
    int found = text.indexOf(end, from);
    return found < 0 ? text.length() : found + end.length();
  }
}
