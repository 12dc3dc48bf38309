package dev.partita.inspect.suite;

import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.TableUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives tables one name if they have one schema and differ in a generated suffix. Not thread-safe.
 */
final class TableLabels {
  private static final int SCHEMAS_MAX = 10_000;

  /**
   * A UUID, six or more hexadecimal digits, or a word of six or more with a digit in its middle.
   */
  private static final Pattern SUFFIX =
      Pattern.compile(
          "(?<=.)([-_.])(?:\\p{XDigit}{8}(?:[-_]\\p{XDigit}{4}){3}[-_]\\p{XDigit}{12}"
              + "|\\p{XDigit}{8,}|(?=[a-fA-F]*[0-9])\\p{XDigit}{6,}"
              + "|(?=\\p{Alnum}*[0-9]\\p{Alpha})\\p{Alnum}{6,})$");

  private final Map<String, List<Integer>> schemas = new HashMap<>();
  private int count;

  /** The name with an asterisk in place of its generated suffixes. */
  static String stem(String name) {
    String rest = name;
    String separator = "";
    for (Matcher suffix = SUFFIX.matcher(rest); suffix.find(); suffix = SUFFIX.matcher(rest)) {
      separator = suffix.group(1);
      rest = rest.substring(0, suffix.start());
    }
    return separator.isEmpty() ? name : rest + separator + "*";
  }

  /** The stem, with a number for each further schema; null if there is no room. */
  @Nullable String of(TableUse table) {
    String stem = stem(table.name());
    int schema = table.resources().stream().map(Target::of).collect(Collectors.toSet()).hashCode();
    List<Integer> known = schemas.getOrDefault(stem, List.of());
    int place = known.indexOf(schema);
    if (place < 0) {
      if (count == SCHEMAS_MAX) {
        return null;
      }
      count++;
      place = known.size();
      schemas.computeIfAbsent(stem, _ -> new ArrayList<>()).add(schema);
    }
    return place == 0 ? stem : stem + "~" + (place + 1);
  }
}
