package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes one table after another. As soon as one node reports a table as ACTIVE, every
 * node gets a request for it. That request may fail, but not because the table is missing.
 */
final class NewTables implements AutoCloseable {
  private static final Duration REQUEST_MAX = Duration.ofSeconds(4);
  private static final long PAUSE_MILLIS = 1_000;

  /** Matches error types, the errors of statements and the reasons of cancelled transactions. */
  private static final Pattern MISSING = Pattern.compile("(Resource|Table)NotFound");

  private static final String KEY = "{'p':{'S':'a'}}";
  private static final String STATEMENT =
      "{'Statement':'SELECT * FROM %s WHERE p = ?','Parameters':[{'S':'a'}]}";

  /** A request whose body has {@code %s} for the table's name. */
  private record Request(String operation, String body) {}

  private static final List<Request> REQUESTS =
      List.of(
          new Request("GetItem", "{'TableName':'%s','Key':" + KEY + "}"),
          new Request("PutItem", "{'TableName':'%s','Item':" + KEY + "}"),
          new Request("Scan", "{'TableName':'%s'}"),
          new Request("BatchGetItem", "{'RequestItems':{'%s':{'Keys':[" + KEY + "]}}}"),
          new Request(
              "TransactWriteItems",
              "{'TransactItems':[{'Put':{'TableName':'%s','Item':" + KEY + "}}]}"),
          new Request("ExecuteStatement", STATEMENT),
          new Request("BatchExecuteStatement", "{'Statements':[" + STATEMENT + "]}"),
          new Request("ExecuteTransaction", "{'TransactStatements':[" + STATEMENT + "]}"),
          new Request("DescribeTable", "{'TableName':'%s'}"),
          new Request("DescribeTimeToLive", "{'TableName':'%s'}"),
          new Request("DescribeContinuousBackups", "{'TableName':'%s'}"));

  private final Control control;
  private final int nodes;
  private final Random random;
  private final AtomicInteger served = new AtomicInteger();
  private final Repeater client;
  private int tables;
  private boolean isProbed;

  NewTables(ServerCluster cluster, long seed) {
    this.control = new Control(cluster);
    this.nodes = cluster.nodes().size();
    this.random = new Random(seed);
    this.client = new Repeater("new-tables", this::step);
  }

  private void step() throws InterruptedException {
    int node = random.nextInt(nodes);
    String table = "new" + tables;
    String name = "{'TableName':'" + table + "'}";
    if (isProbed) {
      HttpResponse<String> deleted = control.call(node, "DeleteTable", name, REQUEST_MAX);
      if (deleted != null && (deleted.statusCode() == 200 || isMissing(deleted))) {
        tables++;
        isProbed = false;
      }
    } else {
      control.call(node, "CreateTable", Control.table(table, ""), REQUEST_MAX);
      HttpResponse<String> described = control.call(node, "DescribeTable", name, REQUEST_MAX);
      if (described != null && described.body().contains("\"TableStatus\":\"ACTIVE\"")) {
        probeAllNodes(table);
        isProbed = true;
      }
    }
    Thread.sleep(PAUSE_MILLIS);
  }

  /** Concurrently, because a node that lags would catch up while the others are asked. */
  private void probeAllNodes(String table) {
    List<Request> requests =
        random.ints(nodes, 0, REQUESTS.size()).mapToObj(REQUESTS::get).toList();
    List<HttpResponse<String>> responses =
        IntStream.range(0, nodes)
            .boxed()
            .gather(Gatherers.mapConcurrent(nodes, node -> send(node, requests.get(node), table)))
            .toList();
    for (int node = 0; node < nodes; node++) {
      HttpResponse<String> response = responses.get(node);
      if (response != null) {
        assertFalse(
            isMissing(response),
            "%s denies an active table in %s: %s"
                .formatted(Control.name(node), requests.get(node).operation(), response.body()));
        assertFalse(response.body().contains("ValidationException"), response::body);
        served.addAndGet(response.statusCode() == 200 ? 1 : 0);
      }
    }
  }

  private @Nullable HttpResponse<String> send(int node, Request request, String table) {
    return control.call(node, request.operation(), request.body().formatted(table), REQUEST_MAX);
  }

  private static boolean isMissing(HttpResponse<String> response) {
    return MISSING.matcher(response.body()).find();
  }

  boolean hasFailed() {
    return client.hasFailed();
  }

  /** Stops the client, rethrows a violation, and returns a summary. */
  String judge() {
    Patience.await("a new table is served", () -> hasFailed() || served.get() > 0);
    Patience.await("the client of new tables ends", () -> Repeater.finish(List.of(client)));
    return "new tables: %d deleted, %d first requests served".formatted(tables, served.get());
  }

  @Override
  public void close() {
    client.stop();
  }
}
