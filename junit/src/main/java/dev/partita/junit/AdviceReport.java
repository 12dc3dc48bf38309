package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prints the advisor's report when JUnit closes it at the end of the run, and fails the run if
 * {@code partita advise} fails. Thread-safe.
 */
@SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
final class AdviceReport implements AutoCloseable, ExtensionContext.Store.CloseableResource {
  private static final String SETTING = "partita.advise";
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|[^\\s\"])+");

  private final List<String> words;
  private WorkerServer.@Nullable Database database;
  private boolean hasLostRequests;

  private AdviceReport(List<String> words) {
    this.words = words;
  }

  /** The report of this run; null unless the setting asks for one. */
  static @Nullable AdviceReport of(ExtensionContext context) {
    String value = context.getConfigurationParameter(SETTING).orElse("").strip();
    if (value.isEmpty() || value.equalsIgnoreCase("false")) {
      return null;
    }
    return context
        .getRoot()
        .getStore(ExtensionContext.Namespace.create(AdviceReport.class))
        .getOrComputeIfAbsent(SETTING, key -> new AdviceReport(words(value)), AdviceReport.class);
  }

  private static List<String> words(String value) {
    if (value.equalsIgnoreCase("true")) {
      return List.of();
    }
    if (!value.startsWith("-") || value.chars().filter(c -> c == '"').count() % 2 != 0) {
      throw new ExtensionConfigurationException(
          SETTING + " must be true, false or options of partita advise, is " + value);
    }
    return WORD.matcher(value).results().map(word -> word.group().replace("\"", "")).toList();
  }

  /** Refuses other options than before: they restart the server, which forgets its requests. */
  synchronized void requireSame(List<String> options) {
    if (database != null && !database.options().equals(options)) {
      throw new ExtensionConfigurationException(
          "with %s, all @PartitaWorker classes need the same init and options; found %s and %s"
              .formatted(SETTING, database.options(), options));
    }
  }

  /** Notes the database of a test. */
  synchronized void include(WorkerServer.Database current) {
    hasLostRequests |= database != null && !database.equals(current);
    database = current;
  }

  @Override
  public synchronized void close() throws IOException {
    if (database == null) {
      System.out.println("Partita has no advice: " + SETTING + " covers only @PartitaWorker tests");
    } else if (hasLostRequests) {
      throw new IOException("Partita was restarted during the run, so the advice is incomplete");
    } else {
      print(database.endpoint());
    }
  }

  private void print(URI endpoint) throws IOException {
    List<String> command = new ArrayList<>(ServerCommand.cli());
    command.addAll(List.of("advise", "--suite", "--endpoint", endpoint.toString()));
    command.addAll(words);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // Without a key, the default account's tables stand in for those of dropped accounts.
    WorkerEnvironment.withoutAws(builder.environment());
    Process process = builder.start();
    try {
      // Not inherited: Surefire uses this JVM's own output as its channel.
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      System.out.print(output);
      int exitCode = process.waitFor();
      if (exitCode != 0) {
        throw new AssertionError(
            "partita advise ended with exit code "
                + exitCode
                + output
                    .lines()
                    .filter(line -> line.startsWith("partita advise: "))
                    .map(line -> "\n" + line)
                    .collect(Collectors.joining()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for partita advise");
    } finally {
      process.destroy();
    }
  }
}
