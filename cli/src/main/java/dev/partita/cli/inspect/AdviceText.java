package dev.partita.cli.inspect;

import static dev.partita.cli.inspect.Responses.number;
import static dev.partita.cli.inspect.Responses.text;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Columns;
import dev.partita.client.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The advisor's report for a terminal. */
final class AdviceText {
  private static final int PATTERNS_MAX = 50;
  private static final int SUBJECTS_MAX = 3;

  private AdviceText() {}

  static String of(JsonTree report, Surroundings style) {
    List<JsonTree> patterns = report.get("Patterns").elements();
    if (patterns.isEmpty()) {
      return "No requests yet. Run your application or its tests against this server.\n";
    }
    StringBuilder out = new StringBuilder();
    out.append(style.bold("Access patterns"))
        .append(" of ")
        .append(number(report, "Requests", 0))
        .append(" requests; on-demand cost at ")
        .append(report.get("Rate").number().stripTrailingZeros().toPlainString())
        .append(" a second each\n")
        .append(table(patterns));
    if (patterns.size() > PATTERNS_MAX) {
      out.append("and ")
          .append(patterns.size() - PATTERNS_MAX)
          .append(" cheaper ones; see --json\n");
    }
    List<JsonTree> advice = report.get("Advice").elements();
    out.append(advice.isEmpty() ? "\nNo advice.\n" : "");
    for (JsonTree each : advice) {
      out.append('\n')
          .append(style.bold(text(each, "Rule") + ": " + text(each, "Subject")))
          .append("\n  ")
          .append(text(each, "Evidence"))
          .append("\n  ")
          .append(text(each, "Change"))
          .append('\n');
    }
    Map<String, List<String>> undecided = new TreeMap<>();
    for (JsonTree each : report.get("Undecided").elements()) {
      undecided
          .computeIfAbsent(text(each, "Rule"), _ -> new ArrayList<>())
          .add(text(each, "Subject") + " (" + text(each, "Reason") + ")");
    }
    out.append(undecided.isEmpty() ? "" : "\n" + style.bold("Too little traffic to judge") + "\n");
    undecided.forEach((rule, subjects) ->
        out.append("  ")
            .append(rule)
            .append(": ")
            .append(String.join("; ", subjects.subList(0, Math.min(subjects.size(), SUBJECTS_MAX))))
            .append(
                subjects.size() > SUBJECTS_MAX
                    ? "; " + (subjects.size() - SUBJECTS_MAX) + " more\n"
                    : "\n"));
    return out.toString();
  }

  private static String table(List<JsonTree> patterns) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("requests", "failed", "units each", "p50 ms", "p99 ms", "$/month", "pattern"));
    for (JsonTree pattern : patterns.subList(0, Math.min(patterns.size(), PATTERNS_MAX))) {
      long failed =
          pattern.get("Errors").members().values().stream()
              .mapToLong(count -> count.number().longValue())
              .sum();
      rows.add(
          List.of(
              number(pattern, "Requests", 0),
              Long.toString(failed),
              number(pattern, "UnitsPerRequest", 1),
              number(pattern, "P50Milliseconds", 2),
              number(pattern, "P99Milliseconds", 2),
              number(pattern, "MonthlyDollars", 2),
              text(pattern, "Operation")
                  + " "
                  + Responses.resource(pattern)
                  + " "
                  + text(pattern, "Pattern")));
    }
    return Columns.of(rows, Set.of(0, 1, 2, 3, 4, 5));
  }
}
