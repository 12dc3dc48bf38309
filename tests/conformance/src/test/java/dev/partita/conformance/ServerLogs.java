package dev.partita.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Saves the last output of a failed test's servers for {@code .ci/server-logs}. JUnit registers it
 * for all tests of this module, which run one at a time in each JVM.
 */
public final class ServerLogs implements AfterEachCallback, AfterAllCallback {
  private static final Path DIRECTORY = Path.of("target", "surefire-reports");
  private static final int SERVERS_MAX = 8;
  private static final int LINES_MAX = 30;
  private static final int LINE_LENGTH_MAX = 300;

  /** The servers that have run since the previous test ended, oldest first. */
  private static final List<ServerProcess> SERVERS = new ArrayList<>();

  /** Adds a server. At the limit it replaces the oldest, preferably one that has ended. */
  static synchronized void add(ServerProcess server) {
    if (SERVERS.size() == SERVERS_MAX) {
      SERVERS.remove(
          SERVERS.stream().filter(each -> !each.isAlive()).findFirst().orElse(SERVERS.getFirst()));
    }
    SERVERS.add(server);
  }

  private static synchronized List<ServerProcess> takeServers() {
    List<ServerProcess> servers = List.copyOf(SERVERS);
    SERVERS.removeIf(server -> !server.isAlive());
    return servers;
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    saveIfFailed(context, context.getRequiredTestMethod().getName());
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    saveIfFailed(context, "class");
  }

  private static void saveIfFailed(ExtensionContext context, String name) throws IOException {
    List<ServerProcess> servers = takeServers();
    Throwable failure = context.getExecutionException().orElse(null);
    if (failure == null || failure instanceof TestAbortedException || servers.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    for (ServerProcess server : servers) {
      lines.add("-- server " + server.pid() + (server.isReady() ? " " + server.address() : ""));
      lines.addAll(tail(server.output()));
    }
    String file = context.getRequiredTestClass().getName() + "." + name + ".servers.log";
    Files.write(Files.createDirectories(DIRECTORY).resolve(file), lines);
  }

  private static List<String> tail(List<String> output) {
    return output.stream()
        .skip(Math.max(0, output.size() - LINES_MAX))
        .map(line -> line.codePoints().limit(LINE_LENGTH_MAX).toArray())
        .map(codePoints -> new String(codePoints, 0, codePoints.length))
        .toList();
  }
}
