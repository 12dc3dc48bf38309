package dev.partita.conformance.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The commands of one migration. {@code start} runs in a process that can be killed. */
final class Migrator implements AutoCloseable {
  final Path state;
  final Map<String, String> environment = new HashMap<>();
  private final Path log;
  private Process process;

  Migrator(Path directory) {
    this(directory, directory.resolve("state"));
  }

  Migrator(Path directory, Path state) {
    this.state = state;
    log = directory.resolve("migrate.log");
  }

  static String[] between(Site from, Site to, String... more) {
    return Stream.concat(
            Stream.of("--from=" + from.address(), "--to=" + to.address()), Stream.of(more))
        .toArray(String[]::new);
  }

  private String[] words(String command, String... options) {
    return Stream.concat(Stream.of("migrate", command, "--state=" + state), Stream.of(options))
        .toArray(String[]::new);
  }

  /** Runs a command to its end, and returns its output. */
  String run(int exitCode, String command, String... options) {
    CommandRun run = run(command, options);
    assertEquals(exitCode, run.exitCode(), () -> run.output() + log());
    return run.output();
  }

  CommandRun run(String command, String... options) {
    try {
      return CommandRun.of(environment, "", words(command, options));
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }

  void launch(String command, String... options) throws IOException {
    List<String> line = CommandRun.command();
    line.addAll(List.of(words(command, options)));
    ProcessBuilder builder =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile());
    CommandRun.isolate(builder);
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    builder.environment().putAll(environment);
    process = builder.start();
  }

  /** Launches {@code start} and waits until it follows. */
  void follow(String... options) throws IOException {
    launch("start", options);
    awaitState("following");
  }

  void awaitState(String expected) {
    await(status -> status.get("State").is(expected));
  }

  void awaitTable(Predicate<JsonTree> condition) {
    await(status -> status.get("Tables").elements().stream().anyMatch(condition));
  }

  /** Waits until {@code lagMember} shows that all changes made so far are through. */
  void awaitCurrent(String lagMember) {
    long now = System.currentTimeMillis();
    await(status ->
        status.get("Tables").elements().stream()
            .map(table -> table.get(lagMember))
            .anyMatch(lag ->
                lag.isThere()
                    && status.get("UpdatedAtMillis").number().subtract(lag.number()).longValue()
                        > now));
  }

  /** Waits for a status that the present process has written. */
  private void await(Predicate<JsonTree> condition) {
    long since = System.currentTimeMillis();
    AtomicLong seen = new AtomicLong();
    Patience.await(
        this::log,
        () -> {
          assertTrue(process.isAlive(), this::log);
          // The command is costly, and the process publishes its status only once per second.
          long modified = state.resolve("status.json").toFile().lastModified();
          if (seen.getAndSet(modified) == modified) {
            return false;
          }
          String output = run("status", "--json").output();
          try {
            JsonTree status =
                JsonTree.parse(output.startsWith("{") ? output.getBytes(UTF_8) : new byte[0]);
            return status.get("UpdatedAtMillis").number().longValue() >= since
                && condition.test(status);
          } catch (IOException malformed) {
            throw new AssertionError(output, malformed);
          }
        });
  }

  void awaitOutput(String text) {
    Patience.await(
        this::log,
        () -> {
          boolean wasAlive = process.isAlive();
          boolean isThere = log().contains(text);
          assertTrue(isThere || wasAlive, this::log);
          return isThere;
        });
  }

  /** Waits for the end of the process, and returns its output. */
  String awaitExit(int exitCode) throws InterruptedException {
    assertTrue(process.waitFor(Patience.MAX), this::log);
    assertEquals(exitCode, process.exitValue(), this::log);
    return log();
  }

  void terminate() throws InterruptedException {
    process.destroy();
    awaitExit(0);
  }

  String log() {
    try {
      return Files.exists(log) ? new String(Files.readAllBytes(log), UTF_8) : "";
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    kill();
  }

  static void assertContains(String output, String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), () -> "no '" + part + "' in " + output);
    }
  }
}
