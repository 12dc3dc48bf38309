package dev.partita.bench.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.partita.base.Clock;
import dev.partita.bench.ceiling.CeilingProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the systems as child processes on loopback, with their data in a temporary directory. */
final class LocalServers implements Servers {
  private static final int NODES = 3;
  private static final long START_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
  private static final int POLL_MILLIS = 100;
  private static final int LOG_LINES_SHOWN = 5;
  private static final String READY = "ready ";

  private final ComparisonSettings.Programs programs;
  private final ComparisonSettings.Sizes sizes;
  private final Clock clock;
  private final PrintStream progress;
  private final Path directory;
  private final Thread onSignal = new Thread(this::endAll);
  private final List<Child> children = new ArrayList<>();
  private @Nullable CeilingProcess bare;
  private int nextPort;
  private boolean isEnded;

  private record Child(Process process, Path log) {}

  /** Throws while its condition does not hold yet. */
  private interface Check<T> {
    T run() throws IOException;
  }

  LocalServers(ComparisonSettings settings, Clock clock, PrintStream progress) throws IOException {
    this.programs = settings.programs();
    this.sizes = settings.sizes();
    this.clock = clock;
    this.progress = progress;
    this.nextPort = programs.firstPort();
    if (!Files.isDirectory(programs.directory())) {
      throw new IOException(programs.directory() + " is not a directory");
    }
    this.directory =
        Files.createTempDirectory(programs.directory().toAbsolutePath(), "partita-bench");
    Runtime.getRuntime().addShutdownHook(onSignal);
  }

  @Override
  public Running start(Subject subject) throws IOException, InterruptedException {
    return switch (subject) {
      case CLUSTER -> cluster(subject, programs.launcher());
      case BASELINE_CLUSTER -> cluster(subject, baseline());
      case SINGLE -> single(subject, programs.launcher(), sizes.memoryMebibytes());
      case BASELINE_SINGLE -> single(subject, baseline(), sizes.memoryMebibytes());
      case LARGE, SMALL -> single(subject, programs.launcher(), sizes.largeMemoryMebibytes());
      case ETCD -> etcd();
      case BARE -> bare();
    };
  }

  private String baseline() {
    return programs.baseline().orElseThrow().toString();
  }

  private Path home(Subject subject, int node) {
    return directory.resolve(subject.name().toLowerCase(Locale.ROOT) + node);
  }

  private Running single(Subject subject, String launcher, int mebibytes)
      throws IOException, InterruptedException {
    return awaitPartita(List.of(partita(launcher, home(subject, 0), mebibytes, List.of())));
  }

  private Running cluster(Subject subject, String launcher)
      throws IOException, InterruptedException {
    StringJoiner members = new StringJoiner(",");
    for (int node = 0; node < NODES; node++) {
      members.add("n" + node + "/zone" + node + "=127.0.0.1:" + takePort());
      // A node also listens on the next port.
      takePort();
    }
    List<Child> nodes = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      // These settings have no options.
      Path file = Path.of(home(subject, node) + ".conf");
      Files.writeString(file, "cluster: bench\nnode: n" + node + "\nnodes: " + members + "\n");
      List<String> options = new ArrayList<>(List.of("--config=" + file));
      sizes.groups().ifPresent(groups -> options.add("--replication-groups=" + groups));
      nodes.add(partita(launcher, home(subject, node), sizes.memoryMebibytes(), options));
    }
    return awaitPartita(nodes);
  }

  private Child partita(String launcher, Path home, int mebibytes, List<String> options)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(launcher, "start", "--port=0"));
    command.addAll(List.of("--data=" + home, "--memory=" + mebibytes + "M"));
    command.addAll(options);
    return launch(home, command);
  }

  private Running awaitPartita(List<Child> nodes) throws IOException, InterruptedException {
    List<URI> addresses = new ArrayList<>();
    for (Child node : nodes) {
      addresses.add(await(nodes, () -> readyAddress(node)));
    }
    return running(addresses, nodes);
  }

  private static URI readyAddress(Child node) throws IOException {
    for (String line : Files.readAllLines(node.log, ISO_8859_1)) {
      if (line.startsWith(READY)) {
        URI address = URI.create(line.substring(READY.length()).strip());
        Probes.requireReady(address);
        return address;
      }
    }
    throw new IOException("it is not ready");
  }

  private Running etcd() throws IOException, InterruptedException {
    List<URI> clients = new ArrayList<>();
    List<String> peers = new ArrayList<>();
    StringJoiner members = new StringJoiner(",");
    for (int node = 0; node < NODES; node++) {
      clients.add(URI.create("http://127.0.0.1:" + takePort()));
      peers.add("http://127.0.0.1:" + takePort());
      members.add("n" + node + "=" + peers.getLast());
    }
    List<Child> nodes = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      Path home = home(Subject.ETCD, node);
      List<String> command =
          List.of(
              programs.etcd().orElseThrow().toString(),
              "--name=n" + node,
              "--data-dir=" + home,
              "--listen-client-urls=" + clients.get(node),
              "--advertise-client-urls=" + clients.get(node),
              "--listen-peer-urls=" + peers.get(node),
              "--initial-advertise-peer-urls=" + peers.get(node),
              "--initial-cluster=" + members,
              // It keeps every revision, and stops writing at 2 GiB by default.
              "--quota-backend-bytes=" + (8L << 30));
      nodes.add(launch(home, command));
    }
    await(nodes, () -> Probes.etcdLeader(clients));
    return running(clients, nodes);
  }

  private synchronized Running bare() throws IOException {
    requireRunning();
    CeilingProcess started = new CeilingProcess(home(Subject.BARE, 0));
    bare = started;
    return new Running(List.of(started.endpoint()), List.of(started.handle()));
  }

  private static Running running(List<URI> addresses, List<Child> nodes) {
    return new Running(addresses, nodes.stream().map(node -> node.process.toHandle()).toList());
  }

  /** The next port. It must be free, or the load could reach somebody else's server. */
  private int takePort() throws IOException {
    try (ServerSocket _ = new ServerSocket(nextPort, 1, InetAddress.getLoopbackAddress())) {
      return nextPort++;
    } catch (IOException taken) {
      throw new IOException("port " + nextPort + " is in use; choose another --port", taken);
    }
  }

  private synchronized Child launch(Path home, List<String> command) throws IOException {
    requireRunning();
    Path log = Path.of(home + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(LocalServers::isSetting);
    children.add(new Child(builder.start(), log));
    return children.getLast();
  }

  private static boolean isSetting(String variable) {
    return variable.startsWith("ETCD_")
        || (variable.startsWith("PARTITA_") && !variable.startsWith("PARTITA_JAVA_"));
  }

  private void requireRunning() throws IOException {
    if (isEnded) {
      throw new IOException("the benchmark was stopped");
    }
  }

  private <T> T await(List<Child> nodes, Check<T> check) throws IOException, InterruptedException {
    long start = clock.monotonicNanos();
    while (true) {
      for (Child node : nodes) {
        if (!node.process.isAlive()) {
          throw new IOException("a server failed to start:\n" + endOfLog(node));
        }
      }
      try {
        return check.run();
      } catch (IOException notYet) {
        if (clock.monotonicNanos() - start > START_NANOS_MAX) {
          throw new IOException(
              "a server did not start within 2 minutes:\n" + endOfLog(nodes.getFirst()), notYet);
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static String endOfLog(Child node) throws IOException {
    List<String> lines = Files.readAllLines(node.log, ISO_8859_1);
    return String.join(
        "\n", lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size()));
  }

  @Override
  public long bytesOnDisk(Subject subject) {
    return size(home(subject, 0).toFile());
  }

  /** Unlike a walk, tolerates files that a compaction deletes meanwhile. */
  private static long size(File file) {
    File[] entries = file.listFiles();
    return entries == null ? file.length() : Stream.of(entries).mapToLong(LocalServers::size).sum();
  }

  @Override
  public void close() {
    endAll();
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException _) {
      // The process is ending, and the hook has nothing left to do.
    }
  }

  private synchronized void endAll() {
    if (isEnded) {
      return;
    }
    isEnded = true;
    children.forEach(child -> child.process.destroyForcibly());
    children.forEach(child -> child.process.onExit().join());
    try {
      if (bare != null) {
        bare.close();
      }
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    } catch (IOException | UncheckedIOException failed) {
      progress.println("failed to delete " + directory + ": " + failed);
    }
  }
}
