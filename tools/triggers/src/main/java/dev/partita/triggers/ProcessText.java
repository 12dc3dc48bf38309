package dev.partita.triggers;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes text to a child process intact. The JVM encodes arguments and variables in the locale's
 * encoding, which is ASCII in most containers, and replaces what does not fit with question marks.
 */
final class ProcessText {
  static final Charset LOCALE =
      Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);

  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}++");

  private ProcessText() {}

  /**
   * The command itself, or a shell that decodes its text and then becomes the command.
   *
   * @param variables of the command, which expects them in UTF-8
   */
  static List<String> command(List<String> words, Map<String, String> variables, Charset locale) {
    if (locale.equals(StandardCharsets.UTF_8)) {
      return words;
    }
    StringBuilder script = new StringBuilder();
    variables.forEach((name, value) -> {
      if (NOT_ASCII.matcher(value).find()) {
        script.append("export ").append(quoted(name + "=" + value)).append(';');
      }
    });
    if (script.isEmpty() && words.stream().allMatch(locale.newEncoder()::canEncode)) {
      return words;
    }
    script.append("exec");
    words.forEach(word -> script.append(' ').append(quoted(word)));
    return List.of("/bin/sh", "-c", script.toString());
  }

  /** A word of the shell, in ASCII. */
  private static String quoted(String text) {
    return NOT_ASCII
        .matcher("'" + text.replace("'", "'\\''") + "'")
        .replaceAll(found -> {
          StringBuilder escapes = new StringBuilder();
          for (byte part : found.group().getBytes(StandardCharsets.UTF_8)) {
            escapes.append("\\%03o".formatted(part));
          }
          return Matcher.quoteReplacement("'\"$(printf '" + escapes + "')\"'");
        });
  }
}
