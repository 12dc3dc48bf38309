package dev.partita.cli;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;

/**
 * A value of the configuration file.
 *
 * @param raw the text after the key and its separator, with quotes, escapes and comment
 */
record FileValue(String raw) {
  /** The characters that may follow a backslash outside quotes. */
  private static final String ESCAPABLE = "\\:=#! u";

  /** A value has no clear meaning. The message continues a sentence that begins with the value. */
  static final class AmbiguousException extends Exception {
    private static final long serialVersionUID = 1L;

    AmbiguousException(String message) {
      super(message);
    }
  }

  /** The value without its quotes and trailing comment. Quoted text has no escapes. */
  String text() throws AmbiguousException {
    // Properties does not skip the no-break spaces of text that was copied from a web page.
    String value = raw.replaceFirst("^\\h+(?:[=:]\\h*)?", "");
    return value.startsWith("\"") || value.startsWith("'") ? quoted(value) : unquoted(value);
  }

  /** The value as {@link Properties} reads it, which is how earlier releases read it. */
  Optional<String> literal() {
    return unescape(raw);
  }

  private static String quoted(String raw) throws AmbiguousException {
    int end = raw.indexOf(raw.charAt(0), 1);
    if (end < 0) {
      throw new AmbiguousException("has no closing quote");
    }
    String rest = trim(raw.substring(end + 1));
    if (!rest.isEmpty() && !rest.startsWith("#")) {
      throw new AmbiguousException("continues after its closing quote");
    }
    return raw.substring(1, end);
  }

  private static String unquoted(String raw) throws AmbiguousException {
    int end = 0;
    while (end < raw.length() && !isCommentAt(raw, end)) {
      if (raw.charAt(end++) == '\\') {
        if (end == raw.length() || ESCAPABLE.indexOf(raw.charAt(end++)) < 0) {
          throw ambiguousBackslash();
        }
      }
    }
    return unescape(trim(raw.substring(0, end))).orElseThrow(FileValue::ambiguousBackslash);
  }

  private static boolean isCommentAt(String raw, int index) {
    return raw.charAt(index) == '#' && (index == 0 || isSpace(raw.charAt(index - 1)));
  }

  /** Like {@link String#strip}, but also removes no-break spaces. */
  static String trim(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isSpace(text.charAt(start))) {
      start++;
    }
    while (start < end && isSpace(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  private static boolean isSpace(char character) {
    return Character.isWhitespace(character) || Character.isSpaceChar(character);
  }

  private static AmbiguousException ambiguousBackslash() {
    return new AmbiguousException(
        "has a backslash, which starts an escape; separate directories with /, or quote the value");
  }

  private static Optional<String> unescape(String text) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader("key=" + text));
      return Optional.of(properties.getProperty("key", "").strip());
    } catch (IllegalArgumentException malformedEscape) {
      return Optional.empty();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
