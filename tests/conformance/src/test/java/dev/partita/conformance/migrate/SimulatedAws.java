package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.SimulatedTable.json;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.Clock;
import dev.partita.client.Credentials;
import dev.partita.client.JsonTree;
import dev.partita.conformance.migrate.DatedServer.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A source with the behaviours in docs/internals/aws-as-a-source.md, on a clock that can jump. It
 * serves one table, its stream, its exports and its Lambda triggers. The seed decides the choices,
 * but not their interleaving with the migration's threads.
 */
final class SimulatedAws implements Clock, AutoCloseable {
  static final String FUNCTION = "arn:aws:lambda:us-east-1:111122223333:function:mail";
  static final String KINESIS = "arn:aws:kinesis:us-east-1:111122223333:stream/audit";

  private static final long TOKEN_MILLIS = 1_500;
  private static final long RENEWAL_MILLIS = 60;
  private static final int LISTINGS_PER_SECOND = 10;

  final SimulatedTable table;
  final SimulatedExports exports = new SimulatedExports();
  volatile boolean isWritten;
  volatile boolean hasExpiry = true;
  volatile boolean hasRecovery;

  /** Whether each look at the monotonic clock adds a second, so that no wait succeeds in time. */
  volatile boolean isHurried;

  private final Random random;
  private final boolean isFaulty;
  private final DatedServer server;
  private final Thread ticker;
  private final Deque<Long> listings = new ArrayDeque<>();
  private final Map<String, Integer> calls = new HashMap<>();
  private final AtomicLong hurriedNanos = new AtomicLong();
  private volatile long shiftMillis;
  private volatile long exportNanos;
  private Consumer<String> observer = _ -> {};

  /** An error response. */
  static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refusal(String type) {
      super(type);
    }
  }

  /**
   * Starts a source.
   *
   * @param isFaulty whether requests fail at random and keys expire
   */
  SimulatedAws(long seed, String viewType, boolean isFaulty) throws IOException {
    this.isFaulty = isFaulty;
    random = new Random(seed);
    table = new SimulatedTable("t-" + UUID.randomUUID(), viewType, random, this::wallMillis);
    server = new DatedServer(this::wallMillis, this::handle);
    ticker = Thread.ofVirtual().start(this::tick);
  }

  URI address() {
    return server.address();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis() + shiftMillis;
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime() + exportNanos + hurriedNanos.addAndGet(isHurried ? 1_000_000_000L : 0);
  }

  /** Keys that are renewed a little too late. */
  Credentials credentials() {
    return new Credentials(
        "key",
        "fake",
        Optional.empty(),
        Optional.of(() -> new Credentials("key", "fake", Optional.of("" + token(RENEWAL_MILLIS)))));
  }

  private static long token(long agoMillis) {
    return (System.currentTimeMillis() - agoMillis) / TOKEN_MILLIS;
  }

  private void tick() {
    try {
      while (true) {
        Thread.sleep(40);
        step();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void step() {
    table.stream.age();
    if (hasExpiry) {
      table.expire();
    }
    if (isWritten) {
      table.writeAtRandom();
    }
    if (isFaulty && random.nextInt(150) == 0) {
      table.stream.rollAny();
    }
  }

  /** Lets time pass, during which shards roll over and the application may write. */
  synchronized void pass(Duration time) {
    for (long left = time.toMillis(); left > 0; left -= 600_000) {
      shiftMillis += Math.min(left, 600_000);
      step();
    }
  }

  /**
   * As {@link #pass}, and also on the monotonic clock until the export is requested. Afterwards
   * that clock must agree again with the real one, by which stream readers measure their lag.
   */
  synchronized void passBeforeExport(Duration time) {
    pass(time);
    exportNanos = time.toNanos();
  }

  /** Runs an action between two requests. */
  synchronized void act(Runnable action) {
    action.run();
  }

  /** Runs an action when the operation is next requested for the {@code count}th time. */
  synchronized void at(String operation, int count, Runnable action) {
    int due = calls(operation) + count;
    observer =
        name -> {
          if (name.equals(operation) && calls(name) == due) {
            action.run();
          }
        };
  }

  synchronized int calls(String operation) {
    return calls.getOrDefault(operation, 0);
  }

  private synchronized Response handle(String target, Map<String, String> headers, byte[] body)
      throws IOException {
    String operation = headers.getOrDefault("x-amz-target", "GET").replaceFirst(".*\\.", "");
    if (operation.equals("ExportTableToPointInTime")) {
      exportNanos = 0;
    }
    calls.merge(operation, 1, Integer::sum);
    observer.accept(operation);
    String token = headers.get("x-amz-security-token");
    boolean hasExpired = isFaulty && token != null && Long.parseLong(token) < token(0);
    if (operation.equals("GET")) {
      return hasExpired ? xml(400, "ExpiredToken") : get(target, headers);
    }
    try {
      if (hasExpired) {
        throw new Refusal("ExpiredTokenException");
      }
      // Empty pages come by the hundred, so they fail less often.
      int fault = isFaulty ? random.nextInt(operation.equals("GetRecords") ? 1_500 : 120) : -1;
      if (fault == 0) {
        throw new Refusal("ThrottlingException");
      }
      byte[] answer = new JsonTree(execute(operation, JsonTree.parse(body))).json().getBytes(UTF_8);
      boolean isRead = operation.matches("Scan|BatchGetItem|GetRecords");
      if (fault == 1 && isRead) {
        throw new IOException("the connection breaks");
      }
      return switch (fault) {
        case 2 -> new Response(500, "{\"__type\":\"InternalServerError\"}".getBytes(UTF_8));
        case 3 -> new Response(200, Arrays.copyOf(answer, random.nextInt(answer.length)));
        case 4 -> new Response(200, isRead ? "{}".getBytes(UTF_8) : answer);
        default -> new Response(200, answer);
      };
    } catch (Refusal refusal) {
      return new Response(400, ("{\"__type\":\"#" + refusal.getMessage() + "\"}").getBytes(UTF_8));
    }
  }

  private Response get(String target, Map<String, String> headers) {
    if (target.startsWith("/2015-03-31/event-source-mappings?EventSourceArn=arn%3Aaws")) {
      String page =
          target.endsWith("&Marker=next")
              ? "{'EventSourceMappings':[{'FunctionArn':'" + FUNCTION + "','State':'Enabled'}]}"
              : "{'EventSourceMappings':[{'FunctionArn':'off','State':'Disabled'}],"
                  + "'NextMarker':'next'}";
      return new Response(200, json(page).json().getBytes(UTF_8));
    }
    if (!headers.getOrDefault("authorization", "").contains(";x-amz-content-sha256;")) {
      return xml(400, "InvalidRequest");
    }
    if (isFaulty && random.nextInt(8) == 0) {
      return xml(503, "SlowDown");
    }
    byte[] object = exports.objects.get(target);
    return object != null
        ? new Response(200, object)
        : xml(404, target.startsWith("/lake/") ? "NoSuchKey" : "NoSuchBucket");
  }

  private static Response xml(int status, String code) {
    return new Response(status, ("<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8));
  }

  private Object execute(String operation, JsonTree request) throws IOException {
    return switch (operation) {
      case "DescribeTable" -> Map.of("Table", table.description());
      case "Scan" -> table.scan(request);
      case "BatchGetItem" -> table.batchGet(request);
      case "BatchWriteItem" -> table.batchWrite(request);
      case "GetItem" -> Map.of("Item", table.get(request.get("Key")));
      case "PutItem", "UpdateItem", "DeleteItem" -> write(operation, request);
      case "DescribeStream" -> list(request);
      case "GetShardIterator" -> table.stream.iterator(request);
      case "GetRecords" -> table.stream.records(request);
      case "ExportTableToPointInTime" -> exports.start(request, table, wallMillis());
      case "DescribeExport" -> exports.describe(request, random.nextInt(3) == 0);
      case "DescribeTimeToLive" ->
          json(
              "{'TimeToLiveDescription':{'AttributeName':'e','TimeToLiveStatus':'%s'}}"
                  .formatted(hasExpiry ? "ENABLED" : "DISABLED"));
      case "DescribeContinuousBackups" ->
          json(
              "{'ContinuousBackupsDescription':{'PointInTimeRecoveryDescription':"
                  + "{'PointInTimeRecoveryStatus':'%s'}}}"
                      .formatted(hasRecovery ? "ENABLED" : "DISABLED"));
      case "DescribeKinesisStreamingDestination" ->
          Map.of(
              "KinesisDataStreamDestinations",
              List.of(Map.of("StreamArn", KINESIS, "DestinationStatus", "ACTIVE")));
      case "ListTagsOfResource", "DescribeContributorInsights" -> Map.of();
      case "GetResourcePolicy" -> throw new Refusal("PolicyNotFoundException");
      default -> throw new Refusal("UnknownOperationException");
    };
  }

  private Object write(String operation, JsonTree request) {
    switch (operation) {
      case "UpdateItem" -> table.update(request);
      case "DeleteItem" -> table.delete(request.get("Key"));
      default -> {
        SimulatedTable.requireFit(request.get("Item").get("g"));
        table.put(request.get("Item"));
      }
    }
    return Map.of();
  }

  private Object list(JsonTree request) {
    long now = System.nanoTime();
    listings.removeIf(nanos -> now - nanos > 1_000_000_000L);
    listings.add(now);
    if (listings.size() > LISTINGS_PER_SECOND) {
      throw new Refusal("LimitExceededException");
    }
    // Other consumers use the same allowance.
    if (isFaulty && random.nextInt(10) == 0) {
      throw new Refusal("LimitExceededException");
    }
    return table.stream.describe(request);
  }

  @Override
  public void close() throws IOException {
    ticker.interrupt();
    server.close();
  }
}
