package dev.partita.conformance;

import dev.partita.conformance.access.ClosedServer;
import dev.partita.testing.Directories;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes of a cluster, each a server in a JVM of its own, which can be killed. */
public final class ServerCluster implements AutoCloseable {
  /** Each node listens for others at two ports, one after the other. */
  private static final int PORTS_PER_NODE = 2;

  /** A variable of a {@link Host} that names its zone. */
  public static final String ZONE = "TEST_ZONE";

  /**
   * As the value of a {@link Host}'s variable, leaves a setting unset that tests otherwise
   * override.
   */
  public static final String SHIPPED_DEFAULT = "(shipped default)";

  private static final String CLUSTER = "test";
  private static final String CERTIFICATES = "certificates";

  /**
   * A node as the others see it.
   *
   * @param host the name under which all nodes know it; one of its own loopback addresses
   * @param environment additional environment variables of its process
   */
  public record Host(String host, Map<String, String> environment) {
    /**
     * A loopback node whose election timeout is long, so that a starved machine causes no election.
     * For tests whose subject is not failover; a killed leader is still replaced at once.
     */
    public static final Host STEADY =
        new Host("127.0.0.1", Map.of(ServerProcess.ELECTION_MILLIS, "3000"));

    /** A copy with more variables; preloaded libraries add up. */
    public Host with(Map<String, String> more) {
      Map<String, String> all = new HashMap<>(environment);
      more.forEach((name, value) ->
          all.merge(
              name, value, (old, added) -> name.equals("LD_PRELOAD") ? added + ":" + old : added));
      return new Host(host, all);
    }
  }

  private final Path directory;
  private final int founders;
  private final List<Host> hosts;

  /** The first peer port of each node. */
  private final List<Integer> ports = new CopyOnWriteArrayList<>();

  private volatile Signer signer = Signer.OPEN;

  private final String[] options;
  private final List<ServerProcess> nodes = new CopyOnWriteArrayList<>();
  private final List<ServerProcess> former = new CopyOnWriteArrayList<>();

  private ServerCluster(int founders, List<Host> hosts, Path directory, String... options) {
    this.founders = founders;
    this.hosts = List.copyOf(hosts);
    this.directory = directory;
    this.options = options;
    int port = FreePorts.first(hosts.size() * PORTS_PER_NODE);
    IntStream.range(0, hosts.size()).forEach(node -> ports.add(port + PORTS_PER_NODE * node));
  }

  private String peerAddress(int node) {
    Host host = hosts.get(node);
    String zone = host.environment().get(ZONE);
    return "node%d%s=%s:%d"
        .formatted(node, zone == null ? "" : "/" + zone, host.host(), ports.get(node));
  }

  /** Gives a stopped node other peer ports. Each node is configured with them at its next start. */
  public void changePeerPort(int node) {
    ports.set(
        node,
        IntStream.generate(() -> FreePorts.first(PORTS_PER_NODE))
            .filter(
                port -> ports.stream().allMatch(used -> Math.abs(used - port) >= PORTS_PER_NODE))
            .findFirst()
            .orElseThrow());
  }

  /** A node's first peer port. Its Raft port is the next one. */
  public int peerPort(int node) {
    return ports.get(node);
  }

  /** The directory with the CA and the certificates of all nodes. */
  public Path certificates() {
    return directory.resolve(CERTIFICATES);
  }

  /** Makes {@link #signer} use the administrator's key, once every node has written it. */
  public void signAsAdministrator() {
    for (int node = 0; node < nodes.size(); node++) {
      Path file = dataDirectory(node).resolve("administrator.credentials");
      Patience.await(file + " exists", () -> Files.exists(file));
      signer = new Signer(ClosedServer.read(file));
    }
  }

  /** Signs the requests of this cluster's clients. */
  public Signer signer() {
    return signer;
  }

  /**
   * Starts a cluster with its data below {@code directory}, and waits until all nodes are ready.
   */
  public static ServerCluster start(int size, Path directory, String... options) {
    return start(Collections.nCopies(size, new Host("127.0.0.1", Map.of())), directory, options);
  }

  /** Like the method above, with {@link Host#STEADY} nodes. */
  public static ServerCluster startSteady(int size, Path directory, String... options) {
    return start(Collections.nCopies(size, Host.STEADY), directory, options);
  }

  /** Starts a cluster with nodes that find each other under names of their own. */
  public static ServerCluster start(List<Host> hosts, Path directory, String... options) {
    return found(hosts.size(), hosts, directory, options);
  }

  /** Like the method above, but starts only the first {@code founders} nodes. */
  public static ServerCluster found(
      int founders, List<Host> hosts, Path directory, String... options) {
    ServerCluster cluster = new ServerCluster(founders, hosts, directory, options);
    cluster.makeCertificates();
    cluster.startUpTo(founders);
    return cluster;
  }

  /** Starts the nodes that are not founders, and waits until they have joined. */
  public void startOthers() {
    startUpTo(hosts.size());
  }

  private void startUpTo(int size) {
    while (nodes.size() < size) {
      nodes.add(launch(nodes.size()));
    }
    nodes.forEach(this::awaitReady);
  }

  private void makeCertificates() {
    String directoryOption = "--directory=" + directory.resolve(CERTIFICATES);
    List<String> words = new ArrayList<>(List.of("cert", directoryOption, "node"));
    IntStream.range(0, hosts.size()).forEach(node -> words.add("node" + node));
    run("cert", directoryOption, "authority", CLUSTER);
    run(words.toArray(String[]::new));
  }

  private static void run(String... words) {
    try {
      CommandRun run = CommandRun.of(words);
      if (run.exitCode() != 0) {
        throw new IllegalStateException(run.output());
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private ServerProcess launch(int node) {
    return launch(node, Map.of());
  }

  private ServerProcess launch(int node, Map<String, String> more) {
    Map<String, String> environment = new HashMap<>(hosts.get(node).with(more).environment());
    environment.put("PARTITA_CLUSTER", CLUSTER);
    environment.put("PARTITA_CERTIFICATES", certificates().toString());
    environment.put("PARTITA_NODE", "node" + node);
    environment.put(
        "PARTITA_NODES",
        IntStream.range(0, node < founders ? founders : hosts.size())
            .mapToObj(this::peerAddress)
            .collect(Collectors.joining(",")));
    try {
      Path objects = Files.createDirectories(directory.resolve("objects"));
      environment.putIfAbsent("PARTITA_OBJECT_STORE", objects.toString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    // Unless a test says otherwise, its requests cross groups and each founder leads one.
    environment.putIfAbsent("PARTITA_REPLICATION_GROUPS", Integer.toString(founders));
    // Tests expect to read what they have written.
    environment.putIfAbsent("PARTITA_STALENESS_MAX", "0");
    environment.putIfAbsent("PARTITA_INDEX_WAIT_MAX", "600000");
    environment.values().removeIf(SHIPPED_DEFAULT::equals);
    return ServerProcess.launchPooled(
        JvmPool.CLUSTER_NODES, dataDirectory(node), environment, options);
  }

  private void awaitReady(ServerProcess node) {
    if (!node.awaitReady()) {
      close();
      throw new IllegalStateException("a node did not start: " + node.output());
    }
  }

  /** The nodes that run or have been killed, the first first. */
  public List<ServerProcess> nodes() {
    return nodes;
  }

  /** Where the nodes listen for clients that run now. */
  List<URI> addresses() {
    return nodes.stream()
        .filter(node -> node.isReady() && node.isAlive())
        .map(ServerProcess::address)
        .toList();
  }

  /** Whether a node's process runs but does not listen for clients yet. */
  public boolean hasStartingNode() {
    return nodes.stream().anyMatch(node -> node.isAlive() && !node.isReady());
  }

  /** Kills a node with SIGKILL. */
  public void kill(int node) {
    nodes.get(node).kill();
  }

  /** Kills several nodes at the same moment. */
  public void kill(List<Integer> victims) {
    victims.forEach(node -> nodes.get(node).sendKill());
    victims.forEach(node -> nodes.get(node).awaitExit());
  }

  /** Starts a node that was killed, and waits until it is ready. */
  void restart(int node) {
    ServerProcess started = launch(node);
    awaitReady(started);
    nodes.set(node, started);
  }

  /** Starts all nodes, which were killed, and waits until they are ready. */
  void restartAll() {
    IntStream.range(0, nodes.size()).forEach(node -> nodes.set(node, launch(node)));
    nodes.forEach(this::awaitReady);
  }

  /** Kills a node and deletes its data: only an empty directory remains. */
  public void loseDisk(int node) {
    kill(node);
    try {
      Directories.empty(directory.resolve("node" + node));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Starts a node that has ended, without waiting until it is ready. */
  public void relaunch(int node) {
    relaunch(node, Map.of());
  }

  /** Like the method above, with additional environment variables for this process only. */
  public void relaunch(int node, Map<String, String> environment) {
    former.add(nodes.get(node));
    nodes.set(node, launch(node, environment));
  }

  /** The data directory of a node. */
  public Path dataDirectory(int node) {
    return directory.resolve("node" + node);
  }

  /** Sends SIGKILL to all nodes before it waits for any of them. */
  public void killAll() {
    nodes.forEach(ServerProcess::sendKill);
    nodes.forEach(ServerProcess::awaitExit);
  }

  /** The processes that were followed by others, in the order in which that happened. */
  public List<ServerProcess> former() {
    return List.copyOf(former);
  }

  @Override
  public void close() {
    ServerProcess.closeAll(nodes);
  }
}
