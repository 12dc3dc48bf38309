package dev.partita.cli.bench;

import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A benchmark with options of its own, below {@code partita bench}. */
abstract class BenchSubcommand implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(names = "--json", description = "Prints JSON instead of text.")
  private boolean json;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  @SuppressWarnings("UnusedVariable") // set by the parser
  private boolean help;

  /** A report in both forms. */
  record Result(String text, String json, boolean succeeded) {}

  /** A benchmark whose options were checked. */
  interface Measurement {
    Result run() throws IOException, InterruptedException;
  }

  /** Throws {@link IllegalArgumentException} if the options are wrong. */
  abstract Measurement prepare();

  static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }

  @Override
  public Integer call() throws InterruptedException {
    CommandLine command = Objects.requireNonNull(spec, "not parsed").commandLine();
    if (!command.getParent().getParseResult().matchedOptions().isEmpty()) {
      throw new ParameterException(
          command, "options must follow the word " + command.getCommandName());
    }
    Measurement measurement;
    try {
      measurement = prepare();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command, e.getMessage(), e);
    }
    try {
      Result result = measurement.run();
      command.getOut().print(json ? result.json : result.text);
      command.getOut().flush();
      return result.succeeded ? 0 : 1;
    } catch (IOException e) {
      ("partita bench: " + e.getMessage())
          .lines()
          .forEach(line -> command.getErr().println(Printable.line(line)));
      return 1;
    }
  }
}
