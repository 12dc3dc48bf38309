package dev.partita.conformance.regions;

import dev.partita.client.ApiClient;
import dev.partita.client.Endpoint;
import dev.partita.client.JsonTree;
import dev.partita.client.Service;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Regions that are processes of their own, linked over TLS. The first may be a cluster. */
final class LinkedProcesses implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** A process, and how to start it again. */
  private record Node(String region, int linkPort) {}

  private final Path directory;
  private final Path certificates;
  private final List<Node> nodes = new ArrayList<>();
  private final Map<Integer, ServerProcess> singles = new ConcurrentHashMap<>();
  private final Map<ServerProcess, ApiClient> clients = new ConcurrentHashMap<>();
  private final List<ServerProcess> killed = new CopyOnWriteArrayList<>();
  private final int clusterSize;
  private ServerCluster cluster;

  /** Prepares the regions; {@code clusterSize} is 0 if the first one is a single server too. */
  LinkedProcesses(Path directory, List<String> regions, int clusterSize) {
    this.directory = directory;
    this.clusterSize = clusterSize;
    this.certificates =
        TestRegions.certificates(directory.resolve("links"), regions.toArray(String[]::new));
    int first = Math.max(1, clusterSize);
    for (int port : TestRegions.freePorts(first + regions.size() - 1)) {
      nodes.add(new Node(regions.get(Math.max(0, nodes.size() - first + 1)), port));
    }
  }

  void start() {
    for (int node = clusterSize; node < nodes.size(); node++) {
      singles.put(node, launch(node));
    }
    if (clusterSize > 0) {
      cluster =
          ServerCluster.start(
              IntStream.range(0, clusterSize)
                  .mapToObj(node -> new ServerCluster.Host("127.0.0.1", settings(node)))
                  .toList(),
              directory);
    }
    singles.values().forEach(LinkedProcesses::awaitReady);
  }

  /** By the names of their environment variables. */
  private Map<String, String> settings(int node) {
    Node own = nodes.get(node);
    Map<String, String> settings = new HashMap<>();
    settings.put("PARTITA_REGION", own.region);
    settings.put("PARTITA_LINK_LISTEN", "127.0.0.1:" + own.linkPort);
    settings.put(
        "PARTITA_LINKS",
        nodes.stream()
            .filter(other -> !other.region.equals(own.region))
            .map(other -> other.region + "=127.0.0.1:" + other.linkPort)
            .collect(Collectors.joining(",")));
    settings.put("PARTITA_LINK_CERTIFICATES", certificates.toString());
    settings.put("PARTITA_TEST_CONTROLS", "true");
    // Small enough that a long outage overflows it.
    settings.put("PARTITA_CHANGE_BACKLOG_MAX", "1M");
    return settings;
  }

  private ServerProcess launch(int node) {
    List<String> options = new ArrayList<>();
    settings(node)
        .forEach((name, value) -> {
          String option = name.substring("PARTITA".length()).replace('_', '-');
          options.add("-" + option.toLowerCase(Locale.ROOT));
          if (!value.equals("true")) {
            options.add(value);
          }
        });
    return ServerProcess.launch(directory.resolve("single" + node), options.toArray(String[]::new));
  }

  private static void awaitReady(ServerProcess process) {
    if (!process.awaitReady()) {
      throw new IllegalStateException("a server did not start: " + process.output());
    }
  }

  int size() {
    return nodes.size();
  }

  String region(int node) {
    return nodes.get(node).region;
  }

  private ServerProcess process(int node) {
    return node < clusterSize ? cluster.nodes().get(node) : singles.get(node);
  }

  /** Kills a process with SIGKILL, starts it again and waits until it is ready. */
  void crash(int node) {
    process(node).kill();
    killed.add(process(node));
    if (node < clusterSize) {
      cluster.relaunch(node);
    } else {
      singles.put(node, launch(node));
    }
    awaitReady(process(node));
  }

  /** Sends a request to any node of a region. */
  JsonTree call(String region, String operation, Map<String, ?> request) throws IOException {
    List<ServerProcess> running =
        IntStream.range(0, size())
            .filter(node -> region(node).equals(region))
            .mapToObj(this::process)
            .filter(process -> process.isReady() && process.isAlive())
            .toList();
    if (running.isEmpty()) {
      throw new IOException(region + " is down");
    }
    return clients
        .computeIfAbsent(
            running.get(ThreadLocalRandom.current().nextInt(running.size())),
            process ->
                new ApiClient(
                    new Endpoint(process.address(), region, Optional.empty()),
                    Service.DYNAMODB,
                    TIMEOUT))
        .call(operation, new JsonTree(request).json());
  }

  /** Sends a POST to the admin API of a node, or a GET if {@code body} is empty. */
  RawClient.Answer admin(int node, String path, String body) {
    try (RawClient client = new RawClient(process(node).address())) {
      return body.isEmpty() ? client.getFromAdmin(path) : client.postToAdmin(path, body);
    }
  }

  /** The lines that all processes have printed, including the killed ones. */
  List<String> output() {
    List<String> lines = new ArrayList<>();
    killed.forEach(process -> lines.addAll(process.output()));
    IntStream.range(0, size()).forEach(node -> lines.addAll(process(node).output()));
    return lines;
  }

  @Override
  public void close() {
    singles.values().forEach(ServerProcess::close);
    if (cluster != null) {
      cluster.close();
    }
  }
}
