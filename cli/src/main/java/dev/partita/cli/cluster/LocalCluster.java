package dev.partita.cli.cluster;

import dev.partita.base.Clock;
import dev.partita.base.file.PrivateFiles;
import dev.partita.cli.cert.LocalCertificates;
import java.io.IOException;
import java.io.Reader;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster on this machine, described by the file {@code cluster} in its directory. Each node has
 * a zone of its own.
 *
 * @param port of node 1; those of the other founders follow, and behind them two for each founder,
 *     where the nodes reach each other. Each added node takes the next three
 * @param founders how many nodes it began with
 */
record LocalCluster(Path directory, int size, int port, int founders) {
  static final int NODES_MIN = 1;
  static final int NODES_MAX = 9;

  private static final Pattern GENERATED_LINE =
      Pattern.compile(
          "# Node \\d+ of a cluster .*|(cluster|nodes?|port|memory|data|object-store|auth"
              + "|certificates|tls-(cert|key)|dax(-port|-certificate|-key)?)[ :=].*");
  private static final int PORTS_BETWEEN_NODES = 2;

  /** A new cluster. */
  LocalCluster(Path directory, int size, int port) {
    this(directory, size, port, size);
  }

  private static Path file(Path directory) {
    return directory.resolve("cluster");
  }

  /** Whether there is a cluster in {@code directory}. */
  static boolean isIn(Path directory) {
    return Files.exists(file(directory));
  }

  /**
   * Reads which cluster is in a directory.
   *
   * @throws IOException if there is none; the message is for the user
   */
  static LocalCluster open(Path directory) throws IOException {
    if (!isIn(directory)) {
      throw new IOException(
          "there is no cluster in "
              + directory
              + "; partita cluster start makes one; most commands also take --endpoint");
    }
    Properties properties = read(file(directory));
    int founders = number(properties, "nodes");
    int added = properties.containsKey("added") ? number(properties, "added") : 0;
    return new LocalCluster(directory, founders + added, number(properties, "port"), founders);
  }

  /** With the nodes that were added since; unchanged if the directory is gone. */
  LocalCluster reopened() {
    try {
      return open(directory);
    } catch (IOException gone) {
      return this;
    }
  }

  static Properties read(Path file) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    return properties;
  }

  private static int number(Properties properties, String name) throws IOException {
    try {
      return Integer.parseInt(properties.getProperty(name, ""));
    } catch (NumberFormatException damaged) {
      throw new IOException("the file cluster has no number for " + name, damaged);
    }
  }

  /**
   * Checks a new cluster before it is written, because its ports cannot change afterwards.
   *
   * @throws IOException if the directory is a server's, or a port is unavailable
   */
  void checkNew() throws IOException {
    if (Files.exists(directory.resolve("VERSION")) && Files.exists(directory.resolve("groups"))) {
      throw new IOException(
          directory
              + " is the data directory of a server; choose another with --data, or turn that"
              + " server into a cluster with partita cluster adopt");
    }
    for (int each = port; each <= lastPort(); each++) {
      try {
        new ServerSocket(each, 1, InetAddress.getLoopbackAddress()).close();
      } catch (BindException unavailable) {
        throw new IOException(
            "failed to bind 127.0.0.1:%d (%s); choose another port with --port"
                .formatted(each, unavailable.getMessage()),
            unavailable);
      }
    }
  }

  /**
   * Makes the directories and configurations of all nodes, again if the port has changed.
   *
   * @param memory for each node, as {@code --memory} takes it
   * @param daxPort the DAX port of node 1; the others follow. 0 for no DAX
   * @param auth the setting {@code auth}; null keeps the stored mode
   * @param tls whether to use TLS from now on; a cluster that used it before continues to
   */
  void write(String memory, int daxPort, @Nullable String auth, boolean tls) throws IOException {
    write(1, memory, daxPort, auth, tls);
  }

  /** Configures one more node like node 1, and returns it. */
  LocalNode addNode() throws IOException {
    LocalCluster grown = new LocalCluster(directory, size + 1, port, founders);
    if (grown.size > NODES_MAX) {
      throw new IOException("a cluster on one machine has at most " + NODES_MAX + " nodes");
    }
    Properties first = read(node(1).configuration());
    grown.write(
        grown.size,
        first.getProperty("memory", "1G"),
        first.containsKey("dax-port") ? number(first, "dax-port") : 0,
        first.getProperty("auth"),
        /* tls= */ false);
    return grown.node(grown.size);
  }

  private void write(int firstNode, String memory, int daxPort, @Nullable String auth, boolean tls)
      throws IOException {
    String security = security(firstNode, auth, tls);
    Path objects = directory.resolve("objects");
    PrivateFiles.tighten(Files.createDirectories(objects));
    for (int node = firstNode; node <= size; node++) {
      Path home = directory.resolve("node" + node);
      Files.createDirectories(home);
      Files.writeString(
          home.resolve("node.conf"),
          """
          # Node %d of a cluster that partita cluster start has made.
          cluster: local
          node: node%d
          nodes: %s
          port: %d
          memory: %s
          data: %s
          object-store: %s
          """
                  .formatted(
                      node,
                      node,
                      members(Math.max(founders, node)),
                      clientPort(node),
                      memory,
                      escape(home.resolve("data")),
                      escape(objects))
              + security
              + (daxPort == 0 ? "" : "dax: true\ndax-port: %d\n".formatted(daxPort + node - 1))
              + addedLines(node));
    }
    Files.writeString(
        file(directory),
        "nodes: %d\nport: %d\n".formatted(founders, port)
            + (size == founders ? "" : "added: %d\n".formatted(size - founders)));
  }

  private String members(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(node -> "node%d/zone%d=127.0.0.1:%d".formatted(node, node, peerPort(node)))
        .collect(Collectors.joining(","));
  }

  private String security(int firstNode, @Nullable String auth, boolean tls) throws IOException {
    String mode = auth == null ? "" : "auth: " + auth + "\n";
    LocalCertificates files = certificates();
    if (!tls && !files.exist()) {
      return mode;
    }
    List<String> names =
        IntStream.rangeClosed(firstNode, size).mapToObj(node -> "node" + node).toList();
    files.issue("local", names, Instant.ofEpochMilli(Clock.SYSTEM.wallMillis()));
    return mode
        + "certificates: %s\ntls-cert: %s\ntls-key: %s\n"
            .formatted(escape(files.directory()), escape(files.certificate()), escape(files.key()));
  }

  /** The user's own lines in a node's file; for a new node, those of node 1. */
  private String addedLines(int node) throws IOException {
    Path own = node(node).configuration();
    Path file = Files.exists(own) ? own : node(1).configuration();
    if (!Files.exists(file)) {
      return "";
    }
    return Files.readAllLines(file).stream()
        .filter(GENERATED_LINE.asMatchPredicate().negate())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /** They exist if the cluster uses TLS. */
  LocalCertificates certificates() {
    return new LocalCertificates(directory.resolve("certificates"));
  }

  /** The administrator's first key; null if no node has written one. */
  @Nullable Path administratorKeys() {
    return nodes().stream()
        .map(LocalNode::administratorKeys)
        .filter(Files::exists)
        .findFirst()
        .orElse(null);
  }

  /** Keeps a path from being read as escapes or a comment. */
  private static String escape(Path path) {
    return path.toString().replace("\\", "\\\\").replace("#", "\\#");
  }

  private int peerPort(int node) {
    return node <= founders
        ? port + founders + (node - 1) * PORTS_BETWEEN_NODES
        : clientPort(node) + 1;
  }

  private int clientPort(int node) {
    return port + (node - 1) * (node <= founders ? 1 : 1 + PORTS_BETWEEN_NODES);
  }

  /** The last port that the cluster uses. */
  int lastPort() {
    return peerPort(size) + PORTS_BETWEEN_NODES - 1;
  }

  List<LocalNode> nodes() {
    return IntStream.rangeClosed(1, size).mapToObj(this::node).toList();
  }

  /** Node {@code number}, from 1 on. */
  LocalNode node(int number) {
    return new LocalNode(
        number, clientPort(number), directory.resolve("node" + number), certificates().exist());
  }

  /** The process of {@code partita cluster start}, which waits for Ctrl-C. */
  ProcessFile starter() {
    return new ProcessFile(directory.resolve("process"));
  }
}
