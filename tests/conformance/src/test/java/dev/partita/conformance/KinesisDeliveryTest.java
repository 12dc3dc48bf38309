package dev.partita.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.partita.client.JsonTree;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DestinationStatus;

/** Delivery to a fake Kinesis, which needs no installed tool. */
class KinesisDeliveryTest {
  private static final String ARN = "arn:aws:kinesis:us-east-1:000000000000:stream/changes";

  private final List<JsonTree> events = new CopyOnWriteArrayList<>();

  @Test
  void aChangeArrivesInTheStream(@TempDir Path directory) throws IOException {
    HttpServer kinesis =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::accept);
    kinesis.start();
    String endpoint = "--kinesis-endpoint=http://127.0.0.1:" + kinesis.getAddress().getPort();
    try (ServerProcess server =
            ServerProcess.start(directory, LoopbackServer.ENVIRONMENT, endpoint);
        DynamoDbClient sdk = SdkClients.of(server.address())) {
      String table = Tables.withPartitionKey(sdk);
      sdk.enableKinesisStreamingDestination(enable -> enable.tableName(table).streamArn(ARN));
      Patience.await(
          () -> "the destination is active: " + server.output(),
          () ->
              sdk.describeKinesisStreamingDestination(get -> get.tableName(table))
                      .kinesisDataStreamDestinations()
                      .getFirst()
                      .destinationStatus()
                  == DestinationStatus.ACTIVE);
      sdk.putItem(put -> put.tableName(table).item(Values.item("p", Values.string("tea"))));
      Patience.await(() -> "a record arrives: " + server.output(), () -> !events.isEmpty());
      JsonTree event = events.getFirst();
      assertEquals(table, event.get("tableName").text());
      assertEquals("INSERT", event.get("eventName").text());
      assertEquals("tea", event.get("dynamodb").get("NewImage").get("p").get("S").text());
    } finally {
      kinesis.stop(0);
    }
  }

  private void accept(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonTree request = JsonTree.parse(exchange.getRequestBody().readAllBytes());
      StringJoiner results = new StringJoiner(",", "{\"Records\":[", "]}").setEmptyValue("{}");
      if (exchange.getRequestHeaders().getFirst("X-Amz-Target").endsWith(".PutRecords")) {
        for (JsonTree record : request.get("Records").elements()) {
          events.add(JsonTree.parse(Base64.getDecoder().decode(record.get("Data").text())));
          results.add("{\"SequenceNumber\":\"" + events.size() + "\"}");
        }
      }
      byte[] body = results.toString().getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
