package dev.partita.cli.inspect;

import static dev.partita.cli.inspect.Responses.number;
import static dev.partita.cli.inspect.Responses.text;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The advisor's report for a terminal. */
final class AdviceText {
  private static final int PATTERNS_MAX = 50;
  private static final int SUBJECTS_MAX = 3;

  private AdviceText() {}

  static String of(JsonTree report, Baseline baseline, List<String> code, Surroundings style) {
    List<JsonTree> patterns = report.get("Patterns").elements();
    if (patterns.isEmpty()) {
      return nothing(report);
    }
    StringBuilder out = new StringBuilder();
    out.append(style.bold("Access patterns"))
        .append(" of ")
        .append(number(report, "Requests", 0))
        .append(" requests; on-demand cost at ")
        .append(rate(report))
        .append(" a second each\n")
        .append(table(patterns));
    out.append(omitted(patterns));
    for (JsonTree each : unaccepted(report, baseline)) {
      out.append('\n')
          .append(style.bold(text(each, "Rule") + ": " + text(each, "Subject")))
          .append('\n');
      lines(each).forEach(line -> out.append("  ").append(line).append('\n'));
      each.get("Remedy")
          .get("Code")
          .members()
          .forEach((name, text) -> {
            if (code.contains(name.toLowerCase(Locale.ROOT))) {
              out.append("\n  ").append(style.faint(name + ":")).append('\n');
              text.text()
                  .lines()
                  .forEach(line -> out.append("    ").append(Printable.line(line)).append('\n'));
            }
          });
    }
    if (code.isEmpty()
        && unaccepted(report, baseline).stream().anyMatch(each -> each.get("Remedy").isThere())) {
      out.append("\n--code prints the indexes and requests.\n");
    }
    out.append(tally(report, baseline));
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

  static String nothing(JsonTree report) {
    return report.get("OtherAccounts").is("true")
        ? "No requests in this account. --suite reports on all accounts.\n"
        : "No requests yet. Run your application or its tests against this server.\n";
  }

  static String rate(JsonTree report) {
    return report.get("Rate").number().stripTrailingZeros().toPlainString();
  }

  static String omitted(List<JsonTree> patterns) {
    int count = patterns.size() - PATTERNS_MAX;
    return count > 0 ? "and " + count + " cheaper ones; see --json\n" : "";
  }

  static List<JsonTree> unaccepted(JsonTree report, Baseline baseline) {
    return report.get("Advice").elements().stream()
        .filter(each -> !baseline.accepts(each))
        .toList();
  }

  /** Says that there is no advice, or how much of it is not shown or tried; otherwise empty. */
  static String tally(JsonTree report, Baseline baseline) {
    JsonTree late = report.get("OutOfTime");
    long remedies = late.isThere() ? Responses.count(late, "Remedies") : 0;
    int checks = late.get("Checks").elements().size();
    String time =
        remedies + checks == 0
            ? ""
            : "\nThe time for trials ran out. Remedies not tried: %d. Checks not made: %d.\n"
                .formatted(remedies, checks);
    int all = report.get("Advice").elements().size();
    int accepted = all - unaccepted(report, baseline).size();
    if (accepted > 0) {
      return "\nThe baseline accepts " + accepted + " of " + all + " findings.\n" + time;
    }
    return all == 0 && time.isEmpty() ? "\nNo advice.\n" : time;
  }

  /** All of a finding below its heading, except its code. */
  static List<String> lines(JsonTree finding) {
    List<String> lines =
        new ArrayList<>(List.of(text(finding, "Evidence"), text(finding, "Change")));
    for (JsonTree step : finding.get("Remedy").get("Preparations").elements()) {
      lines.add("First: " + Printable.line(step.text()));
    }
    StringBuilder status =
        new StringBuilder(
            switch (finding.get("Status").text()) {
              case "proven" -> "Proven.";
              case "sampled" -> "Tried on a sample.";
              case "needs-preparation" -> "Tried; needs the preparation.";
              default -> "Suggestion.";
            });
    if (finding.get("MonthlySaving").isThere()) {
      BigDecimal saving = finding.get("MonthlySaving").number();
      status.append(
          String.format(
              Locale.ROOT,
              saving.signum() < 0
                  ? " At this size, it costs $%,.2f more a month."
                  : " Saves $%,.2f a month.",
              saving.abs()));
    }
    lines.add((status + " " + text(finding, "Trial")).strip());
    return lines;
  }

  static String table(List<JsonTree> patterns) {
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
              pattern.get("VectorSearchBytesPerRequest").is("0")
                  ? "not estimated"
                  : number(pattern, "MonthlyDollars", 2),
              text(pattern, "Operation")
                  + " "
                  + Responses.resource(pattern)
                  + " "
                  + text(pattern, "Pattern")));
    }
    return Columns.of(rows, Set.of(0, 1, 2, 3, 4, 5));
  }
}
