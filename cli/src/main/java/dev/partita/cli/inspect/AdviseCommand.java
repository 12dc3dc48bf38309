package dev.partita.cli.inspect;

import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Printable;
import dev.partita.inspect.advice.AdviceReport;
import dev.partita.inspect.advice.AdviceReport.Advice;
import dev.partita.inspect.advice.AdviceReport.Undecided;
import dev.partita.inspect.advice.Rule;
import dev.partita.json.JsonRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code partita advise}: the access patterns of a run, and what would make them cheaper. */
@Command(
    name = "advise",
    description =
        "Lists the access patterns that a server with --inspect has seen, with"
            + " their cost, and advises on the data model.",
    sortOptions = false,
    footer = {
      "",
      "Exit code: 0, 1 if the command failed or --fail-on lacks requests to judge, 2 for"
          + " wrong options, 3 if a rule of --fail-on has advice or the run is worse than"
          + " --baseline."
    })
public final class AdviseCommand implements Callable<Integer> {
  private static final String PREFIX = "partita advise: ";
  private static final String ALL = "all";
  private static final int ADVISED = 3;
  private static final List<String> CODE =
      List.of("cloudformation", "cdk", "terraform", "cli", "python", "javascript", "java");

  private final Surroundings surroundings;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Requests a second of each pattern, for its monthly cost. Default: 1.")
  private BigDecimal rate = BigDecimal.ONE;

  @Option(names = "--json", description = "Prints the report as JSON.")
  private boolean isJson;

  @Option(names = "--markdown", description = "Prints the report as Markdown, for a pull request.")
  private boolean isMarkdown;

  @Option(
      names = "--code",
      paramLabel = "FORM",
      split = ",",
      description =
          "Prints each remedy as cloudformation, cdk, terraform, cli, python, javascript or java.")
  private List<String> code = new ArrayList<>();

  @Option(
      names = "--suite",
      description =
          "Merges all accounts, also dropped ones, and tables that differ in a generated suffix.")
  private boolean isSuite;

  @Option(
      names = "--baseline",
      paramLabel = "FILE",
      description =
          "Accepts the findings in this file. Exits with 3 for any other (of --fail-on, if given),"
              + " and for a pattern that costs over 10%% more than there.")
  private @Nullable Path baselineFile;

  @Option(names = "--update-baseline", description = "Writes this run to the file of --baseline.")
  private boolean updatesBaseline;

  @Option(
      names = "--fail-on",
      paramLabel = "RULE",
      split = ",",
      description =
          "Exits with 3 if one of these rules has advice: all, scan,"
              + " filter, unused-index, projection, hot-key,"
              + " large-item, single-transaction, ignored-page, unprocessed, capacity-mode,"
              + " full-scan, time-to-live, get-batch, lost-update.")
  private List<String> failOn = new ArrayList<>();

  @Mixin private final AdminOptions server;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this.")
  @SuppressWarnings("UnusedVariable") // set by the parser
  private boolean help;

  /** Creates the command for these environment variables. */
  public AdviseCommand(Map<String, String> environment, Surroundings surroundings) {
    this.server = new AdminOptions(environment);
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() {
    CommandLine command = Objects.requireNonNull(spec, "not parsed").commandLine();
    check(command);
    try {
      Baseline baseline =
          baselineFile == null || updatesBaseline ? Baseline.none() : Baseline.read(baselineFile);
      String response =
          server
              .client()
              .get(
                  "advice?Rate="
                      + rate.setScale(9, RoundingMode.HALF_UP).toPlainString()
                      + (isSuite ? "&Suite=true" : ""));
      AdviceReport report = JsonRecord.parse(AdviceReport.class, response);
      List<String> gaps = gaps(report);
      command.getOut().print(format(response, report, baseline, gaps));
      command.getOut().flush();
      gaps.forEach(gap -> command.getErr().println(PREFIX + gap));
      if (baselineFile != null && updatesBaseline) {
        if (!gaps.isEmpty()) {
          throw new IOException("the baseline was not written, because the report is incomplete");
        }
        Baseline.of(report).write(baselineFile);
        return 0;
      }
      return hasFailed(report, baseline, command.getErr()) ? ADVISED : gaps.isEmpty() ? 0 : 1;
    } catch (IOException failed) {
      command.getErr().println(PREFIX + Printable.line(String.valueOf(failed.getMessage())));
      return 1;
    }
  }

  private String format(
      String response, AdviceReport report, Baseline baseline, List<String> gaps) {
    if (isJson) {
      return response
          .lines()
          .map(line -> Printable.line(line) + "\n")
          .collect(Collectors.joining());
    }
    return isMarkdown
        ? AdviceMarkdown.of(report, baseline, gaps)
        : AdviceText.of(report, baseline, code, surroundings);
  }

  private void check(CommandLine command) {
    if (Stream.of(isJson, isMarkdown, !code.isEmpty()).filter(given -> given).count() > 1) {
      throw new ParameterException(
          command, "give one of --json, --markdown and --code; the first two contain all code");
    }
    if (!CODE.containsAll(code)) {
      throw new ParameterException(command, "--code must be among " + String.join(", ", CODE));
    }
    if (updatesBaseline && (baselineFile == null || !failOn.isEmpty())) {
      throw new ParameterException(
          command, "--update-baseline needs --baseline, and excludes --fail-on");
    }
    List<String> rules = Arrays.stream(Rule.values()).map(Rule::label).toList();
    if (failOn.isEmpty() && command.getParseResult().hasMatchedOption("--fail-on")) {
      throw new ParameterException(command, "--fail-on needs a rule");
    }
    for (String rule : failOn) {
      if (!rule.equals(ALL) && !rules.contains(rule)) {
        throw new ParameterException(
            command, "unknown rule '" + rule + "'; known are all, " + String.join(", ", rules));
      }
    }
    if (rate.compareTo(new BigDecimal("1e-6")) < 0 || rate.compareTo(new BigDecimal("1e8")) > 0) {
      throw new ParameterException(command, "--rate must be from 0.000001 to 100000000");
    }
  }

  private List<String> gaps(AdviceReport report) {
    List<String> gaps = new ArrayList<>();
    if (!report.silentNodes().isEmpty()) {
      gaps.add(Responses.silence(report.silentNodes()));
    }
    if (report.untracked() > 0) {
      gaps.add(
          "there was no room for some patterns; check parts of the run,"
              + " with partita requests --clear between them");
    }
    if ((!failOn.isEmpty() || baselineFile != null) && report.units() == 0) {
      gaps.add(
          "the server has seen no reads or writes of items"
              + (report.hasOtherAccounts() ? " in this account; add --suite" : ""));
    }
    for (Undecided check : report.outOfTime().checks()) {
      String rule = Printable.line(check.rule());
      if (failsOn(rule)) {
        gaps.add("there was no time to check " + rule + " for " + Printable.line(check.subject()));
      }
    }
    return gaps;
  }

  private boolean failsOn(String rule) {
    return failOn.contains(ALL)
        || failOn.contains(rule)
        || (failOn.isEmpty() && baselineFile != null);
  }

  private boolean hasFailed(AdviceReport report, Baseline baseline, PrintWriter err) {
    List<String> failed =
        AdviceText.unaccepted(report, baseline).stream()
            .map(Advice::rule)
            .filter(this::failsOn)
            .distinct()
            .toList();
    if (!failed.isEmpty()) {
      err.println(PREFIX + "failed on " + Printable.line(String.join(", ", failed)));
    }
    List<String> regressions = baseline.regressions(report);
    regressions.forEach(line -> err.println(PREFIX + Printable.line(line)));
    return !failed.isEmpty() || !regressions.isEmpty();
  }
}
