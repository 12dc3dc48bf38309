package dev.partita.conformance.account;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.client.JsonTree;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A server process with accounts, and a client whose JSON has apostrophes for quotes. */
final class AccountServer implements AutoCloseable {
  static final String DEFAULT = "000000000000";

  /** The members of a table with the key {@code id}, a global index on {@code v}, and a stream. */
  static final String SCHEMA =
      """
      'BillingMode': 'PAY_PER_REQUEST',
      'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'},
                               {'AttributeName': 'v', 'AttributeType': 'S'}],
      'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
      'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'},
      'GlobalSecondaryIndexes': [{'IndexName': 'byValue', 'Projection': {'ProjectionType': 'ALL'},
                                  'KeySchema': [{'AttributeName': 'v', 'KeyType': 'HASH'}]}]\
      """;

  static final String STREAMS = "DynamoDBStreams_20120810.";
  static final String CLOUDWATCH = "GraniteServiceVersion20100801.";
  static final String SCALING = "AnyScaleFrontendService.";

  final ServerProcess process;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  record Response(int status, String text) {
    JsonTree ok() {
      assertEquals(200, status, text);
      try {
        return JsonTree.parse(text.getBytes(UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  AccountServer(Path directory, Map<String, String> environment, String... options) {
    String[] all =
        Stream.concat(Stream.of("--in-memory", "--accounts", "--test-controls"), Stream.of(options))
            .toArray(String[]::new);
    process = ServerProcess.start(directory.resolve("data"), environment, all);
  }

  /** {@code operation} has the prefix of its service, unless that is DynamoDB. */
  CompletableFuture<Response> start(String key, String operation, String members) {
    return start(request(key, "/"), operation, members);
  }

  /** Sends to {@code path} with exactly these headers, given as names and values. */
  Response sendTo(String path, List<String> headers, String operation, String members) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(process.address().resolve(path)).timeout(Patience.MAX);
    for (int at = 0; at < headers.size(); at += 2) {
      request.header(headers.get(at), headers.get(at + 1));
    }
    return start(request, operation, members).join();
  }

  private CompletableFuture<Response> start(
      HttpRequest.Builder request, String operation, String members) {
    return send(
        request
            .header(
                "X-Amz-Target", (operation.contains(".") ? "" : "DynamoDB_20120810.") + operation)
            .header("Content-Type", "application/x-amz-json-1.0")
            .POST(HttpRequest.BodyPublishers.ofString("{" + members.replace('\'', '"') + "}")));
  }

  Response send(String key, String operation, String members) {
    return start(key, operation, members).join();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  JsonTree call(String key, String operation, String members, Object... arguments) {
    return send(key, operation, String.format(members, arguments)).ok();
  }

  Response post(String key, String command) {
    return send(request(key, "/_partita/" + command)
            .header("X-Partita-Admin", "true")
            .POST(HttpRequest.BodyPublishers.noBody()))
        .join();
  }

  Response get(String key, String command) {
    return send(request(key, "/_partita/" + command)).join();
  }

  String fork(String from) {
    return post("any", "accounts/fork?From=" + from).ok().get("Account").text();
  }

  void reset(String account) {
    post("any", "accounts/reset?Account=" + account).ok();
  }

  void drop(String account) {
    post("any", "accounts/drop?Account=" + account).ok();
  }

  void createTable(String key, String table) {
    call(key, "CreateTable", "'TableName': '%s', %s", table, SCHEMA);
    awaitActive(key, table);
  }

  void awaitActive(String key, String table) {
    Patience.await(
        table + " is active", () -> describe(key, table).get("TableStatus").is("ACTIVE"));
  }

  JsonTree describe(String key, String table) {
    return call(key, "DescribeTable", "'TableName': '%s'", table).get("Table");
  }

  static String item(String id, String value) {
    return "{'id': {'S': '%s'}, 'v': {'S': '%s'}}".formatted(id, value);
  }

  Response put(String key, String table, String id, String value) {
    return send(key, "PutItem", "'TableName': '%s', 'Item': %s".formatted(table, item(id, value)));
  }

  List<String> ids(String key, String table) {
    return call(key, "Scan", "'TableName': '%s'", table).get("Items").elements().stream()
        .map(item -> item.get("id").get("S").text())
        .sorted()
        .toList();
  }

  void putAlarm(String key, String name) {
    call(
        key,
        CLOUDWATCH + "PutMetricAlarm",
        """
        'AlarmName': '%s', 'Namespace': 'AWS/DynamoDB', 'MetricName': 'UserErrors',
        'Statistic': 'Sum', 'Period': 60, 'EvaluationPeriods': 1, 'Threshold': 1,
        'ComparisonOperator': 'GreaterThanThreshold'\
        """,
        name);
  }

  static List<String> texts(JsonTree list, String member) {
    return list.elements().stream().map(each -> each.get(member).text()).sorted().toList();
  }

  private HttpRequest.Builder request(String key, String path) {
    String scope = key + "/20260101/us-east-1/dynamodb/aws4_request";
    return HttpRequest.newBuilder(process.address().resolve(path))
        .timeout(Patience.MAX)
        .header(
            "Authorization",
            "AWS4-HMAC-SHA256 Credential=" + scope + ", SignedHeaders=host, Signature=0");
  }

  private CompletableFuture<Response> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(response -> new Response(response.statusCode(), response.body()));
  }

  @Override
  public void close() {
    http.shutdownNow();
    // Unlike a kill, this removes the temporary directory.
    assertEquals(0, process.terminate(), process.output()::toString);
    assertEquals(
        List.of(), process.output().stream().filter(line -> line.contains(" ERROR ")).toList());
  }
}
