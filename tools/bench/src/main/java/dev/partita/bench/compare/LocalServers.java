package dev.partita.bench.compare;

import dev.partita.base.Clock;
import dev.partita.bench.ceiling.CeilingProcess;
import dev.partita.bench.harness.ChildProcesses;
import dev.partita.bench.harness.ChildProcesses.Child;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Runs the systems as child processes on loopback, with their data in a temporary directory. */
final class LocalServers implements Servers {
  private static final int NODES = 3;

  private final ComparisonSettings.Programs programs;
  private final ComparisonSettings.Sizes sizes;
  private final ChildProcesses children;
  private int nextPort;

  LocalServers(ComparisonSettings settings, Clock clock, PrintStream progress) throws IOException {
    this.programs = settings.programs();
    this.sizes = settings.sizes();
    this.nextPort = programs.firstPort();
    this.children = new ChildProcesses(programs.directory(), clock, progress);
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
    return children.directory().resolve(subject.name().toLowerCase(Locale.ROOT) + node);
  }

  private Running single(Subject subject, String launcher, int mebibytes)
      throws IOException, InterruptedException {
    return awaitPartita(
        List.of(children.partita(launcher, home(subject, 0), mebibytes, List.of())));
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
      nodes.add(children.partita(launcher, home(subject, node), sizes.memoryMebibytes(), options));
    }
    return awaitPartita(nodes);
  }

  private Running awaitPartita(List<Child> nodes) throws IOException, InterruptedException {
    List<URI> addresses = new ArrayList<>();
    for (Child node : nodes) {
      addresses.add(children.awaitReady(nodes, node));
    }
    return running(addresses, nodes);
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
      nodes.add(children.launch(home, command));
    }
    children.await(nodes, () -> Probes.etcdLeader(clients));
    return running(clients, nodes);
  }

  private Running bare() throws IOException {
    CeilingProcess started = children.bare(home(Subject.BARE, 0));
    return new Running(List.of(started.endpoint()), List.of(started.handle()));
  }

  private static Running running(List<URI> addresses, List<Child> nodes) {
    return new Running(addresses, nodes.stream().map(node -> node.process().toHandle()).toList());
  }

  /** The next port. It must be free, or the load could reach somebody else's server. */
  private int takePort() throws IOException {
    try (ServerSocket _ = new ServerSocket(nextPort, 1, InetAddress.getLoopbackAddress())) {
      return nextPort++;
    } catch (IOException taken) {
      throw new IOException("port " + nextPort + " is in use; choose another --port", taken);
    }
  }

  @Override
  public long bytesOnDisk(Subject subject) {
    return ChildProcesses.size(home(subject, 0).toFile());
  }

  @Override
  public void close() {
    children.close();
  }
}
