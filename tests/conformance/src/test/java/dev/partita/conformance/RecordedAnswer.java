package dev.partita.conformance;

import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One request and AWS's response, from a row of a file in {@code answers}. The README there
 * describes the notation.
 *
 * @param place file and line
 * @param operation the operation, such as PutItem
 * @param body the request
 * @param accepted AWS's response, or all that it may return: errors with their messages, or JSON
 *     objects whose members the response must contain
 */
record RecordedAnswer(String place, String operation, String body, List<String> accepted) {
  private static final Pattern REPEATED = Pattern.compile("`(\\d+) x ([^`]*)`");
  private static final String ANYTHING = "...";

  /** Parses the rows of a file. */
  static List<RecordedAnswer> read(Path file) {
    List<RecordedAnswer> rows = new ArrayList<>();
    List<String> lines = lines(file);
    for (int index = 0; index < lines.size(); index++) {
      String line = lines.get(index);
      if (line.isEmpty() || line.startsWith("#") || line.startsWith(" ")) {
        continue;
      }
      String text = REPEATED.matcher(joined(lines, index)).replaceAll(RecordedAnswer::repeat);
      if (line.startsWith("= ")) {
        String answer = text.substring(2);
        rows.getLast().accepted().add(answer.endsWith(" |") ? cut(answer) : answer);
      } else {
        String place = file.getFileName() + ":" + (index + 1);
        int blank = text.indexOf(' ');
        rows.add(
            new RecordedAnswer(
                place, text.substring(0, blank), text.substring(blank + 1), new ArrayList<>()));
      }
    }
    for (RecordedAnswer row : rows) {
      if (row.accepted().isEmpty()) {
        throw new IllegalArgumentException("no answer at " + row.place());
      }
    }
    return rows;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The line at {@code index} together with its continuation lines. */
  private static String joined(List<String> lines, int index) {
    StringBuilder text = new StringBuilder(lines.get(index));
    for (int next = index + 1; next < lines.size() && lines.get(next).startsWith(" "); next++) {
      text.append(' ').append(lines.get(next).strip());
    }
    return text.toString();
  }

  private static String repeat(MatchResult notation) {
    return Matcher.quoteReplacement(notation.group(2).repeat(Integer.parseInt(notation.group(1))));
  }

  private static String cut(String answer) {
    return answer.substring(0, answer.length() - 1);
  }

  /** Whether {@code given} matches AWS's response. */
  boolean isMetBy(RawClient.Answer given) {
    return accepted.stream().anyMatch(answer -> isMet(answer, given));
  }

  private static boolean isMet(String wanted, RawClient.Answer given) {
    if (!wanted.startsWith("{")) {
      return given.status() != 200 && matches(wanted, shown(given));
    }
    return given.status() == 200 && hasMembers((Json.ObjectOf) Json.parse(wanted), given.json());
  }

  private static boolean hasMembers(Json.ObjectOf wanted, Json.ObjectOf given) {
    for (Map.Entry<String, Json> member : wanted.members().entrySet()) {
      Json value = given.members().get(member.getKey());
      if (member.getValue() instanceof Json.Nothing
          ? value != null
          : value == null || !isEqual(member.getValue(), value)) {
        return false;
      }
    }
    return true;
  }

  /**
   * An object with the member "..." lists only some members of the response, any other lists all.
   */
  private static boolean isEqual(Json wanted, Json given) {
    return switch (wanted) {
      case Json.Text text -> given instanceof Json.Text other && matches(text.text(), other.text());
      case Json.ArrayOf array ->
          given instanceof Json.ArrayOf other
              && array.elements().size() == other.elements().size()
              && areEqual(array.elements(), other.elements());
      case Json.ObjectOf object ->
          given instanceof Json.ObjectOf other
              && (object.member(ANYTHING).isPresent()
                  ? hasMembers(object.without(ANYTHING), other)
                  : object.members().keySet().equals(other.members().keySet())
                      && hasMembers(object, other));
      case Json.Numeral _, Json.Flag _, Json.Nothing _ -> wanted.equals(given);
    };
  }

  private static boolean areEqual(List<Json> wanted, List<Json> given) {
    for (int index = 0; index < wanted.size(); index++) {
      if (!isEqual(wanted.get(index), given.get(index))) {
        return false;
      }
    }
    return true;
  }

  private static boolean matches(String wanted, String given) {
    int gap = wanted.indexOf(ANYTHING);
    if (gap < 0) {
      return wanted.equals(given);
    }
    String literal = Pattern.quote(wanted).replace(ANYTHING, "\\E.*\\Q");
    return Pattern.compile(literal, Pattern.DOTALL).matcher(given).matches();
  }

  /** A response in the notation of the files. */
  static String shown(RawClient.Answer given) {
    return given.status() == 200 ? given.text() : given.errorType() + ": " + given.message();
  }
}
