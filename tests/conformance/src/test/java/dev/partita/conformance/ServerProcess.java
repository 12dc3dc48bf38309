package dev.partita.conformance;

import dev.partita.cli.ServerHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A server started with {@code partita start} in a JVM of its own, on a free port of 127.0.0.1. */
public final class ServerProcess implements AutoCloseable {
  /** A variable among those of a server that sets its election timeout. */
  public static final String ELECTION_MILLIS = "TEST_ELECTION_MILLIS";

  /** A server that takes longer to close is killed, which only costs the next test a new JVM. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(8);

  private static final String READY = "ready ";
  private static final String PARTITA = "dev.partita.cli.PartitaCommand";

  private final ServerJvm jvm;
  private final Process process;
  private final @Nullable Loan loan;
  private final List<String> output = Collections.synchronizedList(new ArrayList<>());
  private final CompletableFuture<URI> ready = new CompletableFuture<>();
  private volatile boolean isPaused;

  /** Set once the process may run another test's server. */
  private volatile boolean isReturned;

  /** Where a pooled JVM came from, and for which data. */
  private record Loan(JvmPool pool, Path dataDirectory) {}

  private ServerProcess(ServerJvm jvm, @Nullable Loan loan) {
    this.jvm = jvm;
    this.process = jvm.process();
    this.loan = loan;
    jvm.attach(
        new ServerJvm.Output() {
          @Override
          public void line(String line) {
            output.add(line);
            if (line.startsWith(READY)) {
              ready.complete(URI.create(line.substring(READY.length())));
            }
          }

          @Override
          public void ended() {
            ready.completeExceptionally(new IOException("it ended"));
          }
        });
    ServerLogs.add(this);
  }

  /** Like {@link #launchPooled}, but waits until the server is ready. */
  public static ServerProcess startPooled(Path dataDirectory, String... options) {
    return started(launchPooled(JvmPool.SINGLE_SERVERS, dataDirectory, Map.of(), options));
  }

  /**
   * Starts a server in a JVM that may have run others, which is much faster than a new one. Signals
   * and exit codes are real, but {@link #close} stops the server cleanly and keeps the JVM. Paths
   * must be absolute. A variable that is not a setting makes this an ordinary {@link #launch}.
   */
  public static ServerProcess launchPooled(
      JvmPool pool, Path dataDirectory, Map<String, String> environment, String... options) {
    if (!ProgramClasses.isSettled()
        || !environment.keySet().stream().allMatch(name -> name.matches("(PARTITA|TEST)_.*"))) {
      return launch(dataDirectory, environment, options);
    }
    JvmPool.checkNotClosed(dataDirectory);
    List<String> host = java();
    host.add(ServerHost.class.getName());
    ServerJvm jvm = pool.take(() -> new ServerJvm(builder(host, Path.of("target"))));
    ServerProcess server = new ServerProcess(jvm, new Loan(pool, dataDirectory));
    String electionMillis = environment.getOrDefault(ELECTION_MILLIS, "0");
    jvm.send(
        ServerHost.request(
            electionMillis, environment, arguments(dataDirectory, environment, options)));
    return server;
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
    JvmPool.checkNotClosed(dataDirectory);
    List<String> command = new ArrayList<>(shell);
    command.addAll(java());
    if (environment.containsKey(ELECTION_MILLIS)) {
      command.add("-Dpartita.test.election-millis=" + environment.get(ELECTION_MILLIS));
    }
    command.add(program);
    command.addAll(arguments(dataDirectory, environment, options));
    ProcessBuilder builder = builder(command, dataDirectory.resolve("..").normalize());
    builder.environment().putAll(environment);
    return launch(builder);
  }

  private static List<String> java() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-Xss512k", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(ProgramClasses.options());
    return command;
  }

  private static List<String> arguments(
      Path dataDirectory, Map<String, String> environment, String... options) {
    String port = environment.getOrDefault("PARTITA_PORT", "0");
    List<String> words = new ArrayList<>(List.of("start", "--port", port));
    words.addAll(List.of(options));
    if (!words.contains("--in-memory")) {
      words.addAll(List.of("--data", dataDirectory.toString()));
    }
    return words;
  }

  private static ProcessBuilder builder(List<String> command, Path directory) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("PARTITA_"));
    return builder;
  }

  /** Starts a server with another command, without waiting. */
  public static ServerProcess launch(ProcessBuilder command) {
    return new ServerProcess(new ServerJvm(command), null);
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
    return !isReturned && process.isAlive();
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
    if (!isReturned) {
      process.destroyForcibly();
      awaitExit();
    }
  }

  /** Sends SIGKILL without waiting. */
  void sendKill() {
    owned().toHandle().destroyForcibly();
  }

  /** Stops the process with SIGSTOP until {@link #resume}. */
  public void pause() {
    isPaused = true;
    signal("STOP");
  }

  /** Lets a paused process go on. */
  public void resume() {
    signal("CONT");
    isPaused = false;
  }

  private void signal(String name) {
    try {
      new ProcessBuilder("kill", "-" + name, Long.toString(owned().pid())).start().waitFor();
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
    owned().toHandle().destroy();
    return awaitExit();
  }

  /**
   * Stops the server as SIGTERM does and returns the exit code, but keeps a pooled JVM. Unlike
   * after {@link #close}, another server may then open the data.
   */
  public int stop() {
    if (!isReusable()) {
      return terminate();
    }
    jvm.requestStop(Patience.MAX);
    if (!jvm.awaitIdle()) {
      return awaitExit();
    }
    jvm.detach();
    isReturned = loan.pool().offer(jvm);
    kill();
    return 0;
  }

  /** Waits until the process has ended and returns the exit code. */
  public int awaitExit() {
    try {
      if (!owned().waitFor(Patience.MAX)) {
        process.destroyForcibly();
        throw new IllegalStateException("did not end in time: " + output());
      }
      jvm.awaitOutput();
      return process.exitValue();
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private Process owned() {
    if (isReturned) {
      throw new IllegalStateException("the server was closed");
    }
    return process;
  }

  /** Kills the server, or stops it if its JVM is pooled. */
  @Override
  public void close() {
    closeAll(List.of(this));
  }

  /** Closes servers at the same time. */
  public static void closeAll(Collection<ServerProcess> servers) {
    Map<Boolean, List<ServerProcess>> byReuse =
        servers.stream().collect(Collectors.partitioningBy(ServerProcess::isReusable));
    for (ServerProcess server : byReuse.get(true)) {
      server.jvm.detach();
      server.jvm.requestStop(CLOSE_TIMEOUT);
    }
    byReuse.get(false).forEach(ServerProcess::kill);
    for (ServerProcess server : byReuse.get(true)) {
      JvmPool.recordClosed(server.loan.dataDirectory());
      server.isReturned = server.jvm.awaitIdle() && server.loan.pool().offer(server.jvm);
      server.kill();
    }
  }

  private boolean isReusable() {
    return loan != null && isReady() && isAlive() && !isPaused;
  }
}
