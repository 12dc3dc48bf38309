package dev.partita.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.partita.client.JsonTree;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DestinationStatus;

/**
 * Writes while Kinesis fails at random, partitions move and the server is killed. Every change must
 * arrive, and its repetitions must have one event id.
 */
@Tag("slow")
class KinesisFaultsTest {
  private static final String ARN = "arn:aws:kinesis:us-east-1:000000000000:stream/";
  private static final int KEYS = 20;

  private enum Fault {
    REQUEST_FAILS,
    RESPONSE_LOST,
    SOME_RECORDS_REJECTED
  }

  private record Event(String id, String version) {
    static Event of(JsonTree record) {
      JsonTree event =
          TransferFixture.json(
              new String(Base64.getDecoder().decode(record.get("Data").text()), UTF_8));
      return new Event(
          event.get("eventID").text(),
          event.get("dynamodb").get("NewImage").get("v").get("S").text());
    }
  }

  private final long seed = Seeds.ofCommit("KinesisFaultsTest");
  private final Random random = new Random(seed);
  private final Destination correct = new Destination("correct", /* hidesRejections= */ false);

  /** The planted defect: the server takes rejected records for delivered. */
  private final Destination defective = new Destination("defective", /* hidesRejections= */ true);

  private final List<Destination> destinations = List.of(correct, defective);
  private final Set<String> written = new HashSet<>();

  @TempDir Path directory;
  private HttpServer kinesis;
  private Server server;
  private DynamoDbClient sdk;

  /** A table and the stream that receives its changes. */
  private final class Destination {
    final String name;
    final boolean hidesRejections;
    final Set<Event> events = ConcurrentHashMap.newKeySet();
    final List<Fault> faults = Collections.synchronizedList(new ArrayList<>());
    volatile boolean isDown;
    String table;

    Destination(String name, boolean hidesRejections) {
      this.name = name;
      this.hidesRejections = hidesRejections;
    }

    /** Returns the body of the response; null for status 500. */
    String put(List<Event> batch) {
      // A batch of repetitions could lose nothing, so it does not use up a fault.
      List<Event> fresh = batch.stream().filter(event -> !events.contains(event)).toList();
      Fault fault = fresh.isEmpty() || faults.isEmpty() ? null : faults.removeLast();
      if (isDown || fault == Fault.REQUEST_FAILS) {
        return null;
      }
      Event rejected =
          fault == Fault.SOME_RECORDS_REJECTED ? fresh.get(random.nextInt(fresh.size())) : null;
      StringJoiner results = new StringJoiner(",", "{\"Records\":[", "]}");
      for (Event event : batch) {
        boolean isRejected = event.equals(rejected);
        if (!isRejected) {
          events.add(event);
        }
        results.add(
            isRejected && !hidesRejections
                ? "{\"ErrorCode\":\"ProvisionedThroughputExceededException\"}"
                : "{\"SequenceNumber\":\"1\"}");
      }
      return fault == Fault.RESPONSE_LOST ? null : results.toString();
    }

    Set<String> missing() {
      Set<String> missing = new HashSet<>(written);
      events.forEach(event -> missing.remove(event.version()));
      return missing;
    }

    void await(DestinationStatus status) {
      Patience.await(
          name + " is " + status,
          () ->
              sdk.describeKinesisStreamingDestination(get -> get.tableName(table))
                      .kinesisDataStreamDestinations()
                      .getFirst()
                      .destinationStatus()
                  == status);
    }
  }

  @Test
  void everyChangeArrivesUnlessRejectionsAreIgnored() throws IOException {
    kinesis =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
    kinesis.start();
    start();
    for (Destination each : destinations) {
      each.table = Tables.withPartitionKey(sdk);
      sdk.enableKinesisStreamingDestination(
          enable -> enable.tableName(each.table).streamArn(ARN + each.name));
    }
    destinations.forEach(each -> each.await(DestinationStatus.ACTIVE));

    writeThroughFaults();
    correct.isDown = true;
    write();
    server.kill();
    server.close();
    correct.isDown = false;
    start();
    writeThroughFaults();

    for (Destination each : destinations) {
      // Disabling first delivers the pending changes.
      sdk.disableKinesisStreamingDestination(
          disable -> disable.tableName(each.table).streamArn(ARN + each.name));
    }
    destinations.forEach(each -> each.await(DestinationStatus.DISABLED));
    assertEquals(Set.of(), correct.missing());
    assertEquals(written.size(), correct.events.size(), "a change has two ids");
    Set<String> ids = correct.events.stream().map(Event::id).collect(Collectors.toSet());
    assertEquals(written.size(), ids.size(), "two changes share an id");
    assertNotEquals(Set.of(), defective.missing(), "the planted defect is not found");
  }

  private void start() {
    server =
        Server.of(
            ServerProcess.start(
                directory,
                LoopbackServer.ENVIRONMENT,
                "--kinesis-endpoint=http://127.0.0.1:" + kinesis.getAddress().getPort(),
                "--replication-groups=2"));
    sdk = server.sdk();
  }

  /** Returns once each stream has injected every fault, in a random order. */
  private void writeThroughFaults() {
    for (Destination each : destinations) {
      List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
      Collections.shuffle(faults, random);
      each.faults.addAll(faults);
    }
    write();
    PartitionMover.of(server, 2).start(correct.table);
    Patience.await(
        "all faults have happened",
        () -> {
          write();
          return destinations.stream().allMatch(each -> each.faults.isEmpty());
        });
  }

  private void write() {
    String key = "k" + random.nextInt(KEYS);
    String version = "v" + written.size();
    for (Destination each : destinations) {
      sdk.putItem(put ->
          put.tableName(each.table)
              .item(Values.item("p", Values.string(key), "v", Values.string(version))));
    }
    written.add(version);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonTree request = JsonTree.parse(exchange.getRequestBody().readAllBytes());
      Destination destination = request.get("StreamName").is(correct.name) ? correct : defective;
      String body =
          exchange.getRequestHeaders().getFirst("X-Amz-Target").endsWith(".PutRecords")
              ? destination.put(request.get("Records").elements().stream().map(Event::of).toList())
              : "{}";
      byte[] bytes = (body == null ? "{}" : body).getBytes(UTF_8);
      exchange.sendResponseHeaders(body == null ? 500 : 200, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  @AfterEach
  void stop() {
    kinesis.stop(0);
    if (server != null) {
      server.close();
    }
  }
}
