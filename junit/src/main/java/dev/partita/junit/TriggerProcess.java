package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The process {@code partita triggers --control}. It exits when its input ends. Thread-safe. */
final class TriggerProcess {
  private static final int OUTPUT_LINES_MAX = 50;
  private static final int STOP_SECONDS_MAX = 10;

  private final Process process;
  private final Thread copier;
  private final Deque<String> output = new ArrayDeque<>();

  /** One for each command; empty once the process has exited. */
  private final BlockingQueue<Optional<String>> responses = new LinkedBlockingQueue<>();

  /** The first response comes unasked, and a test's timeout may interrupt the wait for another. */
  private int unread = 1;

  TriggerProcess(WorkerSettings settings, List<String> options, URI server) throws IOException {
    List<String> command = new ArrayList<>(ServerCommand.cli());
    command.addAll(List.of("triggers", "--control", "--template", settings.template()));
    command.addAll(List.of("--endpoint", server.toString()));
    command.addAll(settings.naming());
    command.addAll(options);
    ProcessBuilder builder = new ProcessBuilder(command);
    WorkerEnvironment.redirect(builder.environment(), server, settings.region());
    process = builder.start();
    copier = daemon(this::copyOutput);
    daemon(this::readResponses);
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "partita-triggers");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Not inherited: Surefire uses this JVM's own output as its channel. */
  private void copyOutput() {
    try (BufferedReader lines = process.errorReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        print(line);
      }
    } catch (IOException e) {
      print("failed to read the output of partita triggers: " + e);
    }
  }

  private void print(String line) {
    System.err.println(line);
    synchronized (output) {
      if (output.size() == OUTPUT_LINES_MAX) {
        output.removeFirst();
      }
      output.addLast(line);
    }
  }

  private void readResponses() {
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        responses.add(Optional.of(line));
      }
    } catch (IOException e) {
      print("failed to read a response of partita triggers: " + e);
    }
    responses.add(Optional.empty());
  }

  /**
   * Sends a command and returns its response.
   *
   * @throws IllegalStateException if the command has failed or the process has exited
   */
  synchronized Map<String, String> send(String command) throws InterruptedException {
    try {
      process.getOutputStream().write((command + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException exited) {
      // Reported below, with the output.
    }
    Map<String, String> response = new HashMap<>();
    for (unread++; unread > 0; unread--) {
      response.clear();
      JsonMembers.of(nextResponse()).forEach(m -> response.put(m.getKey(), m.getValue()));
    }
    if (!Boolean.parseBoolean(response.get("ok"))) {
      throw new IllegalStateException(response.get("error"));
    }
    return response;
  }

  private String nextResponse() throws InterruptedException {
    Optional<String> line = responses.take();
    if (line.isPresent()) {
      return line.get();
    }
    responses.add(line);
    copier.join(TimeUnit.SECONDS.toMillis(STOP_SECONDS_MAX));
    synchronized (output) {
      throw new IllegalStateException("partita triggers has exited:\n" + String.join("\n", output));
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Ends the process and its handlers. */
  void close() throws InterruptedException {
    try {
      process.getOutputStream().close();
    } catch (IOException exited) {
      // There is nothing to end.
    }
    if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
      process.destroy();
    }
  }
}
