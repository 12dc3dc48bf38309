package dev.partita.lab.cost;

import dev.partita.base.Clock;
import dev.partita.client.ApiClient;
import dev.partita.client.Endpoint;
import dev.partita.lab.access.SecuredServers;
import dev.partita.lab.harness.ChildProcesses;
import dev.partita.lab.harness.ChildProcesses.Child;
import dev.partita.lab.harness.Items;
import dev.partita.lab.harness.Pages;
import dev.partita.lab.harness.Ports;
import dev.partita.lab.vectors.ImageSearches;
import dev.partita.load.Benchmark;
import dev.partita.load.BenchmarkReport;
import dev.partita.load.BenchmarkSettings;
import dev.partita.load.Call;
import dev.partita.load.CallLoad;
import dev.partita.load.CheckedCalls;
import dev.partita.load.KeyDistribution;
import dev.partita.load.Operation;
import dev.partita.load.OperationMix;
import dev.partita.load.StreamView;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Starts the servers of one build, and fills their tables. */
final class Subjects {
  private static final int NODES = 3;
  private static final int MEBIBYTES = 1_024;
  private static final int LARGE_MEBIBYTES = 4_096;
  private static final int CONNECTIONS = 64;
  private static final int SEARCH_CONNECTIONS = 4;
  private static final int KEYS = Math.toIntExact(Pages.TABLE.count());
  private static final int PRODUCTION_ITEM_BYTES = 1_024;

  /** A table gets a partition for each 1,000 write units. */
  private static final int PARTITION_WRITE_UNITS = 1_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CONNECTING = Duration.ofSeconds(2);
  private static final String TABLE = "bench";
  private static final BenchmarkSettings.Table PLAIN =
      new BenchmarkSettings.Table(TABLE, 0, Optional.empty());
  private static final BenchmarkSettings.Table INDEXED =
      new BenchmarkSettings.Table(TABLE, 2, Optional.empty());
  private static final BenchmarkSettings.Table STREAMED =
      new BenchmarkSettings.Table(TABLE, 2, Optional.of(StreamView.NEW_AND_OLD_IMAGES));
  private static final String CREATE =
      """
      {"TableName":"%s",
       "ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":%d},
       "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},
                    {"AttributeName":"sk","KeyType":"RANGE"}],
       "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},
                               {"AttributeName":"sk","AttributeType":"S"}]}
      """;

  private final String launcher;
  private final Path home;
  private final ChildProcesses children;
  private final Clock clock;
  private final PrintStream silent = new PrintStream(OutputStream.nullOutputStream());

  /** Equal for all builds, and new for each turn, which would otherwise find its keys cached. */
  private final SplittableRandom seeds = new SplittableRandom(1);

  Subjects(String launcher, String name, ChildProcesses children, Clock clock) {
    this.launcher = launcher;
    this.home = children.directory().resolve(name);
    this.children = children;
    this.clock = clock;
  }

  /** Three nodes with a table that has a partition in each group. */
  final class Cluster {
    private final List<ProcessHandle> nodes;
    private final Endpoint first;

    private Cluster(List<ProcessHandle> nodes, Endpoint first) {
      this.nodes = nodes;
      this.first = first;
    }

    List<ProcessHandle> nodes() {
      return nodes;
    }

    /** Puts through the first node, in a closed loop. */
    Subject.Load puts(int connections) throws IOException, InterruptedException {
      return items(workload(connections));
    }

    /** The same at a rate. The requests that open the connections are not measured. */
    BenchmarkReport putsAt(double perSecond, int connections, Duration duration)
        throws IOException, InterruptedException {
      var settings = settings(workload(connections), Optional.of(perSecond), duration);
      return new Benchmark(settings, clock, silent).measure(CONNECTING, duration);
    }

    private Workload workload(int connections) {
      return new Workload(first, PLAIN, Operation.PUT, Items.USUAL_BYTES, connections);
    }
  }

  Cluster spread(Ports ports, int groups) throws IOException, InterruptedException {
    List<Child> nodes = nodes(ports, groups, MEBIBYTES, /* javaOption= */ "");
    Endpoint first = open(children.awaitReady(nodes).getFirst());
    new ApiClient(first)
        .call("CreateTable", CREATE.formatted(TABLE, groups * PARTITION_WRITE_UNITS));
    return new Cluster(handles(nodes), first);
  }

  /** A {@link Cluster} with a closed loop of puts for each number of connections. */
  Subject cluster(Ports ports, int groups, List<Integer> connections)
      throws IOException, InterruptedException {
    Cluster cluster = spread(ports, groups);
    Map<String, Subject.Load> loads = new LinkedHashMap<>();
    for (int count : connections) {
      loads.put("PutItem on " + count, cluster.puts(count));
    }
    return new Subject(cluster.nodes(), loads, Map.of());
  }

  private List<Child> nodes(Ports ports, int groups, int mebibytes, String javaOption)
      throws IOException {
    String members = ChildProcesses.members(NODES, _ -> "127.0.0.1", ports::take);
    List<Child> nodes = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      Path data = Path.of(home + "-" + node);
      List<String> options =
          List.of(ChildProcesses.nodeOption(data, node, members), "--replication-groups=" + groups);
      nodes.add(children.partita(launcher, data, mebibytes, options, javaOption));
    }
    return nodes;
  }

  /**
   * Three nodes that are told of {@code processors}, with a load of puts on each. The table and its
   * index have a partition for each group.
   */
  Subject indexedCluster(Ports ports, int groups, int processors)
      throws IOException, InterruptedException {
    List<Child> nodes =
        nodes(ports, groups, LARGE_MEBIBYTES, "-XX:ActiveProcessorCount=" + processors);
    List<URI> addresses = children.awaitReady(nodes);
    new ApiClient(open(addresses.getFirst())).call("CreateTable", indexedTable(groups));
    var table = new BenchmarkSettings.Table(TABLE, 1, Optional.empty());
    Map<String, Subject.Load> loads = new LinkedHashMap<>();
    for (URI address : addresses) {
      loads.put(
          address.toString(),
          items(new Workload(open(address), table, Operation.PUT, Items.USUAL_BYTES, CONNECTIONS)));
    }
    return new Subject(handles(nodes), loads, Map.of());
  }

  private static String indexedTable(int partitions) {
    return """
    {"TableName":"%1$s",
     "ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":%2$d},
     "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},
                  {"AttributeName":"sk","KeyType":"RANGE"}],
     "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},
                             {"AttributeName":"sk","AttributeType":"S"},
                             {"AttributeName":"g1","AttributeType":"N"}],
     "GlobalSecondaryIndexes":[{"IndexName":"by_g1",
       "KeySchema":[{"AttributeName":"g1","KeyType":"HASH"}],
       "Projection":{"ProjectionType":"ALL"},
       "ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":%2$d}}]}
    """
        .formatted(TABLE, partitions * PARTITION_WRITE_UNITS);
  }

  /** One server as the production checklist configures it. */
  Subject production(SecuredServers security) throws IOException, InterruptedException {
    List<Child> server = List.of(children.partita(launcher, home, MEBIBYTES, security.options()));
    Endpoint user = security.user(children.await(server, () -> address(server)), home, TABLE);
    Map<String, Subject.Load> loads = new LinkedHashMap<>();
    for (Operation operation : List.of(Operation.GET, Operation.PUT)) {
      loads.put(
          operation == Operation.GET ? "GetItem" : "PutItem",
          items(new Workload(user, STREAMED, operation, PRODUCTION_ITEM_BYTES, CONNECTIONS)));
    }
    new ApiClient(user)
        .call(
            "UpdateContinuousBackups",
            "{\"TableName\":\"%s\",\"PointInTimeRecoverySpecification\":".formatted(TABLE)
                + "{\"PointInTimeRecoveryEnabled\":true}}");
    return new Subject(handles(server), loads, Map.of());
  }

  /** One server with the production table's items, indexes and stream. */
  Subject stream() throws IOException, InterruptedException {
    return puts(server(), STREAMED, PRODUCTION_ITEM_BYTES, CONNECTIONS);
  }

  /** The same without the stream. */
  Subject indexes() throws IOException, InterruptedException {
    return puts(server(), INDEXED, PRODUCTION_ITEM_BYTES, CONNECTIONS);
  }

  /** Three nodes with the table of {@link #stream}. */
  Subject replicated(Ports ports) throws IOException, InterruptedException {
    List<Child> nodes = nodes(ports, 1, MEBIBYTES, /* javaOption= */ "");
    return puts(nodes, STREAMED, PRODUCTION_ITEM_BYTES, CONNECTIONS);
  }

  /** One server with one connection. */
  Subject lone() throws IOException, InterruptedException {
    return puts(server(), PLAIN, Items.USUAL_BYTES, 1);
  }

  private List<Child> server() throws IOException {
    return List.of(children.partita(launcher, home, MEBIBYTES, List.of()));
  }

  private Subject puts(
      List<Child> servers, BenchmarkSettings.Table table, int itemBytes, int connections)
      throws IOException, InterruptedException {
    Endpoint first = open(children.awaitReady(servers).getFirst());
    Subject.Load load = items(new Workload(first, table, Operation.PUT, itemBytes, connections));
    return new Subject(handles(servers), Map.of("PutItem", load), Map.of());
  }

  private static URI address(List<Child> server) throws IOException {
    return ChildProcesses.announcedAddress(server.getFirst());
  }

  /** One server that reads pages which it has not cached. */
  Subject pages() throws IOException, InterruptedException {
    List<Child> server = server();
    Endpoint endpoint = open(children.awaitReady(server).getFirst());
    new ApiClient(endpoint)
        .call("CreateTable", CREATE.formatted(Pages.TABLE.table(), PARTITION_WRITE_UNITS));
    SplittableRandom payloads = seeds.split();
    calls(endpoint, CONNECTIONS, TIMEOUT)
        .fill(item ->
            Call.of(
                Operation.PUT,
                "PutItem",
                Pages.TABLE.head() + "\"Item\":" + Pages.item(item, payloads) + "}"));
    Map<String, Subject.Load> loads = new LinkedHashMap<>();
    loads.put("Query", checked(endpoint, CONNECTIONS, Pages::uncachedQueries));
    loads.put("Scan", checked(endpoint, SEARCH_CONNECTIONS, Pages::scans));
    return new Subject(handles(server), loads, Map.of());
  }

  /** One server that searches the images. */
  Subject vectors(ImageSearches images) throws IOException, InterruptedException {
    ImageSearches.Loaded server = images.load(launcher, children, home.getFileName().toString());
    return new Subject(
        List.of(server.process()),
        Map.of(
            "SearchVectors", checked(open(server.address()), SEARCH_CONNECTIONS, server::searches)),
        Map.of("recall at 10", server.recall()));
  }

  private record Workload(
      Endpoint endpoint,
      BenchmarkSettings.Table table,
      Operation operation,
      int itemBytes,
      int connections) {}

  /** Also creates and fills the table, if the workload needs it. */
  private Subject.Load items(Workload workload) throws IOException, InterruptedException {
    new Benchmark(settings(workload, Optional.empty(), TIMEOUT), clock, silent).prepare();
    return duration ->
        new Benchmark(settings(workload, Optional.empty(), duration), clock, silent)
            .measure(Duration.ZERO, duration);
  }

  private Subject.Load checked(
      Endpoint endpoint, int connections, Function<SplittableRandom, CheckedCalls> calls) {
    return duration -> calls(endpoint, connections, duration).measure(calls.apply(seeds.split()));
  }

  private CallLoad calls(Endpoint endpoint, int connections, Duration duration) {
    var unused = new Workload(endpoint, PLAIN, Operation.PUT, Items.USUAL_BYTES, connections);
    return new CallLoad(settings(unused, Optional.empty(), duration), clock, silent);
  }

  private BenchmarkSettings settings(
      Workload workload, Optional<Double> perSecond, Duration duration) {
    Endpoint to = workload.endpoint;
    return new BenchmarkSettings(
        new BenchmarkSettings.Target(
            to.address(),
            to.region(),
            to.credentials(),
            workload.table,
            Optional.empty(),
            to.trust()),
        new BenchmarkSettings.Workload(
            OperationMix.only(workload.operation),
            workload.itemBytes,
            KEYS,
            KeyDistribution.UNIFORM,
            1,
            1,
            /* consistentRead= */ false,
            seeds.nextLong(),
            /* incompressible= */ true),
        new BenchmarkSettings.Pace(
            perSecond, workload.connections, 1, Duration.ZERO, duration, TIMEOUT),
        /* indexLag= */ false,
        BenchmarkSettings.Filling.AUTO,
        0);
  }

  private static Endpoint open(URI address) {
    return new Endpoint(address, "us-east-1", Optional.empty(), Optional.empty());
  }

  private static List<ProcessHandle> handles(List<Child> nodes) {
    return nodes.stream().map(node -> node.process().toHandle()).toList();
  }
}
