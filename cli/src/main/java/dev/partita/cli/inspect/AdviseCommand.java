package dev.partita.cli.inspect;

import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.inspect.advice.Rule;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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
          + " wrong options, 3 if a rule of --fail-on has advice."
    })
public final class AdviseCommand implements Callable<Integer> {
  private static final String PREFIX = "partita advise: ";
  private static final String ALL = "all";
  private static final int ADVISED = 3;

  private final Surroundings surroundings;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Requests a second of each pattern, for its monthly cost. Default: 1.")
  private BigDecimal rate = BigDecimal.ONE;

  @Option(names = "--json", description = "Prints the report as JSON.")
  private boolean isJson;

  @Option(
      names = "--fail-on",
      paramLabel = "RULE",
      split = ",",
      description =
          "Exits with 3 if one of these rules has advice: all, scan,"
              + " filter, unused-index, projection, hot-key,"
              + " large-item, single-transaction, ignored-page, unprocessed, capacity-mode.")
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
    try {
      String response =
          server
              .client()
              .get("advice?Rate=" + rate.setScale(9, RoundingMode.HALF_UP).toPlainString());
      JsonTree report = Responses.parse(response);
      command
          .getOut()
          .print(
              isJson
                  ? response
                      .lines()
                      .map(line -> Printable.line(line) + "\n")
                      .collect(Collectors.joining())
                  : AdviceText.of(report, surroundings));
      command.getOut().flush();
      return verdict(report, command.getErr());
    } catch (IOException failed) {
      command.getErr().println(PREFIX + Printable.line(String.valueOf(failed.getMessage())));
      return 1;
    }
  }

  private int verdict(JsonTree report, PrintWriter err) {
    List<String> gaps = new ArrayList<>();
    if (!Responses.silence(report).isEmpty()) {
      gaps.add(Responses.silence(report));
    }
    if (Responses.count(report, "Untracked") > 0) {
      gaps.add(
          "there was no room for some patterns; check parts of the run,"
              + " with partita requests --clear between them");
    }
    if (!failOn.isEmpty() && report.get("Units").number().signum() == 0) {
      gaps.add("the server has seen no reads or writes of items");
    }
    gaps.forEach(gap -> err.println(PREFIX + gap));
    List<String> failed =
        report.get("Advice").elements().stream()
            .map(advice -> advice.get("Rule").text())
            .filter(rule -> failOn.contains(ALL) || failOn.contains(rule))
            .distinct()
            .toList();
    if (!failed.isEmpty()) {
      err.println(PREFIX + "failed on " + Printable.line(String.join(", ", failed)));
      return ADVISED;
    }
    return gaps.isEmpty() ? 0 : 1;
  }
}
