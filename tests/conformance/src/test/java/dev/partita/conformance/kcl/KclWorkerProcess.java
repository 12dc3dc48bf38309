package dev.partita.conformance.kcl;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ProgramClasses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A {@link KclWorker} in a JVM of its own, so that tests can kill it. */
final class KclWorkerProcess implements AutoCloseable {
  private final Process process;
  private final List<String> lines = new ArrayList<>();
  private final Thread reader;

  private KclWorkerProcess(Process process) {
    this.process = process;
    this.reader = Thread.ofPlatform().daemon().name("kcl-" + process.pid()).start(this::read);
  }

  static KclWorkerProcess start(
      URI endpoint, String streamArn, String application, String worker, Path log) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"));
    command.addAll(ProgramClasses.options());
    command.addAll(
        List.of(KclWorker.class.getName(), endpoint.toString(), streamArn, application, worker));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectError(log.toFile());
    try {
      return new KclWorkerProcess(builder.start());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void read() {
    try (BufferedReader out = process.inputReader()) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        synchronized (lines) {
          lines.add(line);
        }
      }
    } catch (IOException closed) {
      synchronized (lines) {
        lines.add("(output closed: " + closed.getMessage() + ")");
      }
    }
  }

  /** All lines printed so far. */
  List<String> lines() {
    synchronized (lines) {
      return List.copyOf(lines);
    }
  }

  /** The lines printed so far that begin with this word. */
  List<String> lines(String word) {
    synchronized (lines) {
      return lines.stream().filter(line -> line.startsWith(word + " ")).toList();
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGKILL. All printed lines are available when this returns. */
  void kill() throws InterruptedException {
    process.destroyForcibly();
    awaitEnd();
  }

  /** Stops the worker normally and returns the exit code. */
  int stop() throws IOException, InterruptedException {
    process.getOutputStream().close();
    return awaitEnd();
  }

  private int awaitEnd() throws InterruptedException {
    if (!process.waitFor(Patience.MAX)) {
      process.destroyForcibly();
      throw new IllegalStateException("the worker does not end");
    }
    reader.join(Patience.MAX);
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
