package dev.partita.cli.inspect;

import static dev.partita.cli.inspect.Responses.number;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.inspect.advice.AdviceReport;
import dev.partita.inspect.advice.AdviceReport.Advice;
import dev.partita.inspect.advice.AdviceReport.OutOfTime;
import dev.partita.inspect.advice.AdviceReport.PatternCost;
import dev.partita.inspect.advice.AdviceReport.Undecided;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The advisor's report for a terminal. */
final class AdviceText {
  private static final int PATTERNS_MAX = 50;
  private static final int SUBJECTS_MAX = 3;

  private AdviceText() {}

  static String of(AdviceReport report, Baseline baseline, List<String> code, Surroundings style) {
    List<PatternCost> patterns = report.patterns();
    if (patterns.isEmpty()) {
      return nothing(report);
    }
    StringBuilder out = new StringBuilder();
    out.append(style.bold("Access patterns"))
        .append(" of ")
        .append(number(report.requests(), 0))
        .append(report.requests() == 1 ? " request" : " requests")
        .append("; on-demand cost at ")
        .append(rate(report))
        .append(" a second each\n")
        .append(table(patterns));
    out.append(omitted(patterns));
    for (Advice each : unaccepted(report, baseline)) {
      out.append('\n')
          .append(style.bold(Printable.line(each.rule()) + ": " + Printable.line(each.subject())))
          .append('\n');
      lines(each).forEach(line -> out.append("  ").append(line).append('\n'));
      each.code()
          .forEach((name, text) -> {
            if (code.contains(name.toLowerCase(Locale.ROOT))) {
              out.append("\n  ").append(style.faint(name + ":")).append('\n');
              text.lines()
                  .forEach(line -> out.append("    ").append(Printable.line(line)).append('\n'));
            }
          });
    }
    if (code.isEmpty()
        && unaccepted(report, baseline).stream().anyMatch(each -> each.remedy() != null)) {
      out.append("\n--code prints the indexes and requests.\n");
    }
    out.append(tally(report, baseline));
    Map<String, List<String>> undecided = new TreeMap<>();
    for (Undecided each : report.undecided()) {
      undecided
          .computeIfAbsent(Printable.line(each.rule()), _ -> new ArrayList<>())
          .add(Printable.line(each.subject()) + " (" + Printable.line(each.reason()) + ")");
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

  static String nothing(AdviceReport report) {
    return report.hasOtherAccounts()
        ? "No requests in this account. --suite reports on all accounts.\n"
        : "No requests yet. Run your application or its tests against this server.\n";
  }

  static String rate(AdviceReport report) {
    return BigDecimal.valueOf(report.rate()).stripTrailingZeros().toPlainString();
  }

  static String omitted(List<PatternCost> patterns) {
    int count = patterns.size() - PATTERNS_MAX;
    return count > 0 ? "and " + count + " more; see --json\n" : "";
  }

  static List<Advice> unaccepted(AdviceReport report, Baseline baseline) {
    return report.advice().stream().filter(each -> !baseline.accepts(each)).toList();
  }

  /** Says that there is no advice, or how much of it is not shown or tried; otherwise empty. */
  static String tally(AdviceReport report, Baseline baseline) {
    OutOfTime late = report.outOfTime();
    long remedies = late.remedies();
    int checks = late.checks().size();
    String time =
        remedies + checks == 0
            ? ""
            : "\nThe time for trials ran out. Remedies not tried: %d. Checks not made: %d.\n"
                .formatted(remedies, checks);
    int all = report.advice().size();
    int accepted = all - unaccepted(report, baseline).size();
    if (accepted > 0) {
      return "\nThe baseline accepts "
          + accepted
          + " of "
          + all
          + (all == 1 ? " finding.\n" : " findings.\n")
          + time;
    }
    return all == 0 && time.isEmpty() ? "\nNo advice.\n" : time;
  }

  /** All of a finding below its heading, except its code. */
  static List<String> lines(Advice finding) {
    List<String> lines =
        new ArrayList<>(
            List.of(Printable.line(finding.evidence()), Printable.line(finding.change())));
    if (finding.alternative() != null) {
      lines.add("For more reads or a larger table: " + Printable.line(finding.alternative()));
    }
    if (finding.remedy() != null) {
      finding.remedy().preparations().forEach(step -> lines.add("First: " + Printable.line(step)));
    }
    StringBuilder status =
        new StringBuilder(
            switch (finding.status()) {
              case "proven" -> "Proven.";
              case "sampled" -> "Tried on a sample.";
              case "needs-preparation" -> "Tried; needs the preparation.";
              default -> "Suggestion.";
            });
    if (finding.monthlySaving() != null) {
      double saving = finding.monthlySaving();
      status.append(
          String.format(
              Locale.ROOT,
              saving < 0 ? " It would cost $%,.2f more a month." : " Saves $%,.2f a month.",
              Math.abs(saving)));
    }
    lines.add((status + " " + Printable.line(Objects.toString(finding.trial(), ""))).strip());
    return lines;
  }

  static String table(List<PatternCost> patterns) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("requests", "failed", "units each", "p50 ms", "p99 ms", "$/month", "pattern"));
    for (PatternCost pattern : patterns.subList(0, Math.min(patterns.size(), PATTERNS_MAX))) {
      long failed = pattern.errors().values().stream().mapToLong(Long::longValue).sum();
      rows.add(
          List.of(
              number(pattern.requests(), 0),
              Long.toString(failed),
              number(pattern.unitsPerRequest(), 1),
              number(pattern.p50Milliseconds(), 2),
              number(pattern.p99Milliseconds(), 2),
              Objects.equals(pattern.vectorSearchBytesPerRequest(), 0L)
                  ? "not estimated"
                  : number(pattern.monthlyDollars(), 2),
              Printable.line(pattern.shape().operation())
                  + " "
                  + Responses.resource(pattern.shape())
                  + " "
                  + Printable.line(pattern.shape().text())));
    }
    return Columns.of(rows, Set.of(0, 1, 2, 3, 4, 5));
  }
}
