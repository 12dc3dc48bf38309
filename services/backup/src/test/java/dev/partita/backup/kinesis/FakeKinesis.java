package dev.partita.backup.kinesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Answers PutRecords on loopback, and gives the SDK credentials while it is open. */
final class FakeKinesis implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The attribute "v" of each accepted image, by stream. */
  private final Map<String, List<Integer>> accepted = new ConcurrentHashMap<>();

  private final Properties properties = (Properties) System.getProperties().clone();
  private final HttpServer server;

  /** Called with the stream of each request. */
  volatile Predicate<String> isMissing = _ -> false;

  /** Called with the stream of each record. */
  volatile Predicate<String> isThrottled = _ -> false;

  FakeKinesis() throws IOException {
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.accessKeyId", "test");
    System.setProperty("aws.secretAccessKey", "test");
    InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    server = HttpServer.create(address, 0, "/", this::putRecords);
    server.start();
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  List<Integer> accepted(String stream) {
    return accepted.computeIfAbsent(stream, _ -> new CopyOnWriteArrayList<>());
  }

  private void putRecords(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode request = JSON.readTree(exchange.getRequestBody().readAllBytes());
      String stream = request.required("StreamName").asText();
      boolean fails = isMissing.test(stream);
      String body = fails ? "{'__type':'ResourceNotFoundException'}" : accept(stream, request);
      // Otherwise delayed acknowledgements slow each response.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(fails ? 400 : 200, body.length());
      exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    }
  }

  private String accept(String stream, JsonNode request) throws IOException {
    StringJoiner results = new StringJoiner(",", "{'Records':[", "]}");
    for (JsonNode record : request.required("Records")) {
      if (isThrottled.test(stream)) {
        results.add("{'ErrorCode':'ProvisionedThroughputExceededException'}");
      } else {
        JsonNode event = JSON.readTree(record.required("Data").binaryValue());
        accepted(stream).add(event.requiredAt("/dynamodb/NewImage/v/N").asInt());
        results.add("{'SequenceNumber':'1'}");
      }
    }
    return results.toString();
  }

  @Override
  public void close() {
    server.stop(0);
    System.setProperties(properties);
  }
}
