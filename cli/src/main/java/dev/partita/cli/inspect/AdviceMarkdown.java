package dev.partita.cli.inspect;

import dev.partita.cli.text.Printable;
import dev.partita.inspect.advice.AdviceReport;
import dev.partita.inspect.advice.AdviceReport.Advice;
import dev.partita.inspect.advice.AdviceReport.PatternCost;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The advisor's report for a pull request. Whatever may contain the user's text is in code spans or
 * blocks, where GitHub makes no markup, links, mentions or emoji of it.
 */
final class AdviceMarkdown {
  private static final Pattern BACKTICKS = Pattern.compile("`+");
  private static final Map<String, String> SYNTAX =
      Map.of(
          "CloudFormation",
          "yaml",
          "CDK",
          "ts",
          "Terraform",
          "hcl",
          "CLI",
          "sh",
          "Python",
          "python",
          "JavaScript",
          "js",
          "Java",
          "java");

  private AdviceMarkdown() {}

  static String of(AdviceReport report, Baseline baseline, List<String> gaps) {
    StringBuilder out = new StringBuilder("## Partita advice\n\n");
    List<PatternCost> patterns = report.patterns();
    if (!gaps.isEmpty()) {
      out.append("**The report is incomplete:**\n\n").append(block("text", gaps));
    }
    if (patterns.isEmpty()) {
      return out + AdviceText.nothing(report);
    }
    List<String> regressions = baseline.regressions(report);
    if (!regressions.isEmpty()) {
      out.append("### More expensive than the baseline\n\n").append(block("text", regressions));
    }
    List<Advice> advice = AdviceText.unaccepted(report, baseline);
    advice.forEach(finding -> finding(out, finding));
    out.append(AdviceText.tally(report, baseline).strip()).append("\n\n");
    out.append("### Access patterns\n\nThe on-demand cost assumes a rate of ")
        .append(AdviceText.rate(report))
        .append(" a second for each.\n\n");
    // A table of Markdown cannot hold every text: a backslash before a bar is ambiguous.
    out.append(block("text", AdviceText.table(patterns).lines().toList()))
        .append(AdviceText.omitted(patterns));
    return out.toString();
  }

  private static void finding(StringBuilder out, Advice finding) {
    out.append("### ").append(span(finding.rule())).append(' ').append(span(finding.subject()));
    out.append("\n\n").append(block("text", AdviceText.lines(finding)));
    finding
        .code()
        .forEach((name, code) -> {
          if (SYNTAX.containsKey(name)) {
            out.append("<details><summary>").append(name).append("</summary>\n\n");
            out.append(block(SYNTAX.get(name), code.lines().toList())).append("</details>\n\n");
          }
        });
  }

  /** Longer than any run of backticks in the text. */
  private static String fence(String text, int least) {
    return "`"
        .repeat(
            BACKTICKS
                .matcher(text)
                .results()
                .mapToInt(run -> run.group().length() + 1)
                .reduce(least, Math::max));
  }

  private static String span(String text) {
    String fence = fence(text, 1);
    return fence + " " + Printable.line(text) + " " + fence;
  }

  private static String block(String syntax, List<String> lines) {
    String text = lines.stream().map(Printable::line).collect(Collectors.joining("\n"));
    String fence = fence(text, 3);
    return fence + syntax + "\n" + text + "\n" + fence + "\n\n";
  }
}
