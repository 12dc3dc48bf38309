package dev.partita.cli.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node of a cluster on this machine: a process and a directory with all that belongs to it. */
final class LocalNode {
  private static final int POLL_MILLIS = 50;
  private static final int CONNECT_MILLIS_MAX = 1_000;

  /** After SIGTERM a node finishes its requests; then it is killed. */
  private static final int STOP_SECONDS_MAX = 30;

  private static final String READY = "ready ";
  private static final String FAILURE = "partita: ";

  private final int number;
  private final int port;
  private final Path directory;
  private final boolean tls;
  private final ProcessFile process;

  /** How long the log was when the process was started. */
  private long logStart;

  /** Otherwise the process was found running, and the log may be that of an earlier one. */
  private boolean launched;

  LocalNode(int number, int port, Path directory, boolean tls) {
    this.tls = tls;
    this.number = number;
    this.port = port;
    this.directory = directory;
    this.process = new ProcessFile(directory.resolve("process"));
  }

  int number() {
    return number;
  }

  URI address() {
    return URI.create((tls ? "https" : "http") + "://127.0.0.1:" + port);
  }

  Path administratorKeys() {
    return directory.resolve("data").resolve("administrator.credentials");
  }

  Path configuration() {
    return directory.resolve("node.conf");
  }

  Path log() {
    return directory.resolve("log");
  }

  boolean isRunning() throws IOException {
    return process.find().isPresent();
  }

  /** Whether it answers requests now. */
  boolean isServing() throws IOException {
    if (!isRunning()) {
      return false;
    }
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS_MAX);
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Starts the process, unless it runs.
   *
   * @param program the launcher
   */
  void start(String program) throws IOException {
    if (isRunning()) {
      return;
    }
    logStart = Files.exists(log()) ? Files.size(log()) : 0;
    Process started =
        new ProcessBuilder(command(program))
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
            .start();
    process.write(started.toHandle());
    launched = true;
  }

  List<String> command(String program) throws IOException {
    List<String> words =
        new ArrayList<>(List.of(program, "start", "--config", configuration().toString()));
    String mode = LocalCluster.read(configuration()).getProperty("auth");
    if (mode != null) {
      // It comes from an option, so an inherited PARTITA_AUTH must not override it.
      words.addAll(List.of("--auth", mode.strip()));
    }
    return words;
  }

  /**
   * Waits until the node serves requests.
   *
   * @return null if it does; otherwise why its process has ended
   */
  @Nullable String awaitReady() throws IOException, InterruptedException {
    while (true) {
      boolean runs = isRunning();
      List<String> lines = newLines();
      if (lines.stream().anyMatch(line -> line.startsWith(READY)) && (launched || isServing())) {
        return null;
      }
      if (!runs) {
        return lines.stream()
            .filter(line -> line.startsWith(FAILURE))
            .reduce((_, last) -> last)
            .map(line -> line.substring(FAILURE.length()))
            .orElse("its process has ended; see " + log());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private List<String> newLines() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(log().toFile(), "r")) {
      byte[] text = new byte[Math.toIntExact(Math.max(0, file.length() - logStart))];
      file.seek(logStart);
      file.readFully(text);
      return new String(text, StandardCharsets.UTF_8).lines().toList();
    }
  }

  /** Ends the process at once, as a crash does. Returns false if it does not run. */
  boolean kill() throws IOException, InterruptedException {
    Optional<ProcessHandle> running = process.find();
    running.ifPresent(ProcessHandle::destroyForcibly);
    if (running.isPresent()) {
      awaitEnd(running.get(), STOP_SECONDS_MAX);
    }
    return running.isPresent();
  }

  /** Asks the process to end. */
  void beginToStop() throws IOException {
    process.find().ifPresent(ProcessHandle::destroy);
  }

  /** Waits until the process has ended, and kills it if that takes too long. */
  void awaitStopped() throws IOException, InterruptedException {
    Optional<ProcessHandle> running = process.find();
    if (running.isPresent() && !awaitEnd(running.get(), STOP_SECONDS_MAX)) {
      kill();
    }
  }

  private static boolean awaitEnd(ProcessHandle running, int secondsMax)
      throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax);
    while (running.isAlive() && System.nanoTime() < end) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return !running.isAlive();
  }
}
