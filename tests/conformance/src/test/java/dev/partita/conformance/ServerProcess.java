package dev.partita.conformance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A server started with {@code partita start} in a JVM of its own, on a free port of 127.0.0.1. */
public final class ServerProcess implements AutoCloseable {
  /** A variable among those of a server that sets its election timeout. */
  public static final String ELECTION_MILLIS = "TEST_ELECTION_MILLIS";

  private static final String READY = "ready ";
  private static final String PARTITA = "dev.partita.cli.PartitaCommand";

  private final Process process;

  /** With {@code -Dpartita.output=true} tests show what servers print. */
  private static final boolean SHOWS_OUTPUT = Boolean.getBoolean("partita.output");

  private final List<String> output = Collections.synchronizedList(new ArrayList<>());
  private final CompletableFuture<URI> ready = new CompletableFuture<>();
  private final List<Thread> readers;

  private ServerProcess(Process process) {
    this.process = process;
    this.readers =
        List.of(read(process.getInputStream(), "out"), read(process.getErrorStream(), "err"));
  }

  /** Starts a server and waits until it is ready. */
  public static ServerProcess start(Path dataDirectory, String... options) {
    return start(dataDirectory, Map.of(), options);
  }

  /** Like the method above, with additional environment variables. */
  public static ServerProcess start(
      Path dataDirectory, Map<String, String> environment, String... options) {
    return start(PARTITA, dataDirectory, environment, options);
  }

  /**
   * Like the method above, with another program: {@code program} is a class whose main method
   * accepts the same arguments and prints the same line when it is ready.
   */
  public static ServerProcess start(
      String program, Path dataDirectory, Map<String, String> environment, String... options) {
    return started(launch(List.of(), program, dataDirectory, environment, options));
  }

  /** Like the method above, with a limit on open files. */
  static ServerProcess startWithOpenFiles(int filesMax, Path dataDirectory, String... options) {
    List<String> shell = List.of("sh", "-c", "ulimit -n " + filesMax + " && exec \"$@\"", "sh");
    return started(launch(shell, PARTITA, dataDirectory, Map.of(), options));
  }

  /** Starts a server with another command and waits until it is ready. */
  public static ServerProcess start(ProcessBuilder command) {
    return started(launch(command));
  }

  private static ServerProcess started(ServerProcess server) {
    try {
      server.ready.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
      return server;
    } catch (ExecutionException | TimeoutException failed) {
      server.close();
      throw new IllegalStateException("no server: " + server.output(), failed);
    } catch (InterruptedException interrupted) {
      server.close();
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** Starts a server that may refuse to start. */
  public static ServerProcess launch(Path dataDirectory, String... options) {
    return launch(List.of(), PARTITA, dataDirectory, Map.of(), options);
  }

  /** Like the method above, with additional environment variables. */
  static ServerProcess launch(
      Path dataDirectory, Map<String, String> environment, String... options) {
    return launch(List.of(), PARTITA, dataDirectory, environment, options);
  }

  private static ServerProcess launch(
      List<String> shell,
      String program,
      Path dataDirectory,
      Map<String, String> environment,
      String... options) {
    List<String> command = new ArrayList<>(shell);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-Xss512k", "-XX:+ExitOnOutOfMemoryError"));
    if (environment.containsKey(ELECTION_MILLIS)) {
      command.add("-Dpartita.test.election-millis=" + environment.get(ELECTION_MILLIS));
    }
    command.addAll(ProgramClasses.options());
    command.addAll(List.of(program, "start", "--port", "0"));
    command.addAll(List.of(options));
    if (!command.contains("--in-memory")) {
      command.addAll(List.of("--data", dataDirectory.toString()));
    }
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.directory(dataDirectory.resolve("..").normalize().toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("PARTITA_"));
    builder.environment().putAll(environment);
    return launch(builder);
  }

  private static ServerProcess launch(ProcessBuilder command) {
    try {
      ServerProcess server = new ServerProcess(command.start());
      ServerLogs.add(server);
      return server;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Thread read(InputStream stream, String name) {
    return Thread.ofPlatform()
        .daemon()
        .name("server-" + process.pid() + "-" + name)
        .start(() -> {
          try (BufferedReader lines =
              new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
              output.add(line);
              if (SHOWS_OUTPUT) {
                System.out.println(process.pid() + " " + line);
              }
              if (line.startsWith(READY)) {
                ready.complete(URI.create(line.substring(READY.length())));
              }
            }
          } catch (IOException closed) {
            output.add("(stream closed: " + closed.getMessage() + ")");
          }
          ready.completeExceptionally(new IOException("it ended"));
        });
  }

  /** Waits until the server is ready (true) or has ended (false). */
  public boolean awaitReady() {
    try {
      ready.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException ended) {
      return false;
    } catch (TimeoutException late) {
      throw new IllegalStateException("neither ready nor ended: " + output(), late);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** Whether it has become ready; it may have ended since then. */
  public boolean isReady() {
    return ready.state() == Future.State.SUCCESS;
  }

  /** The address where it listens. */
  public URI address() {
    return ready.resultNow();
  }

  /** All lines printed so far, on both streams. */
  public List<String> output() {
    synchronized (output) {
      return List.copyOf(output);
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Resident memory in bytes; empty if the process has ended or the system has no /proc. */
  public Optional<Long> residentBytes() {
    return memory("VmRSS:");
  }

  /**
   * The peak of resident memory since the start or the last {@link #forgetResidentPeak}, in bytes.
   */
  public Optional<Long> residentPeakBytes() {
    return memory("VmHWM:");
  }

  /** Resets {@link #residentPeakBytes} on systems that support it. */
  public void forgetResidentPeak() {
    try {
      Files.writeString(Path.of("/proc", Long.toString(process.pid()), "clear_refs"), "5");
    } catch (IOException notPossible) {
      // Not supported: the peak since the start remains.
    }
  }

  private Optional<Long> memory(String name) {
    try {
      Path status = Path.of("/proc", Long.toString(process.pid()), "status");
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith(name))
          .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
          .findFirst();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  public long pid() {
    return process.pid();
  }

  /** Sends SIGKILL. */
  public void kill() {
    process.destroyForcibly();
    awaitExit();
  }

  /** Sends SIGKILL without waiting. */
  void sendKill() {
    process.toHandle().destroyForcibly();
  }

  /** Stops the process with SIGSTOP until {@link #resume}. */
  public void pause() {
    signal("STOP");
  }

  /** Lets a paused process go on. */
  public void resume() {
    signal("CONT");
  }

  private void signal(String name) {
    try {
      new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** Sends SIGTERM and returns the exit code. */
  public int terminate() {
    // Process.destroy would also close the streams, and the last output would be lost.
    process.toHandle().destroy();
    return awaitExit();
  }

  /** Waits until the process has ended and returns the exit code. */
  public int awaitExit() {
    try {
      if (!process.waitFor(Patience.MAX)) {
        process.destroyForcibly();
        throw new IllegalStateException("did not end in time: " + output());
      }
      for (Thread reader : readers) {
        reader.join(Patience.MAX);
      }
      return process.exitValue();
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    kill();
  }
}
