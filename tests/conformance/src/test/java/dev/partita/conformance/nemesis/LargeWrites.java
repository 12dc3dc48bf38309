package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.Signer;
import dev.partita.testing.reference.Json;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A client that writes items of up to 400 KB to a table with a stream, and transactions of up to 4
 * MB. Reads must return, intact and not torn, the last acknowledged version or one with an unknown
 * outcome.
 */
final class LargeWrites implements AutoCloseable {
  /** With key and attribute names, just below 400 KB. */
  private static final int VALUE_BYTES_MAX = 409_500;

  private static final int TRANSACTION_ITEMS = 10;
  private static final int SINGLE_ITEMS = 6;

  /** The logs keep what is written, and the disks are in memory. */
  private static final long RUN_BYTES_MAX = 256L << 20;

  private static final long BYTES_PER_SECOND_MAX = 512 << 10;
  private static final Duration REQUEST_MAX = Duration.ofSeconds(15);
  private static final Pattern RETRYABLE =
      Pattern.compile("TransactionConflict|Throttling|ThroughputExceeded|RequestLimitExceeded");

  /** Items that are always written together. */
  private static final class Register {
    final String table;
    final List<String> keys;
    final Set<Integer> unknown = new HashSet<>();
    int version;

    Register(String table, IntStream keys) {
      this.table = table;
      this.keys = keys.mapToObj("'p':{'S':'%d'}"::formatted).toList();
    }
  }

  private final Control control;
  private final int nodes;
  private final Random random;
  private final List<Register> registers = new ArrayList<>();
  private final Map<String, Integer> acknowledged = new TreeMap<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final FutureTask<Integer> client;
  private int lastVersion;

  /** Creates the tables and starts writing, at a rate that suits a run of this length. */
  LargeWrites(ServerCluster cluster, long seed, Duration length) {
    control = new Control(cluster);
    nodes = cluster.nodes().size();
    random = new Random(seed);
    control.createTable("large-transactions", "");
    control.createTable(
        "large-items",
        ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}");
    registers.add(new Register("large-transactions", IntStream.range(0, TRANSACTION_ITEMS)));
    IntStream.range(0, SINGLE_ITEMS)
        .forEach(key -> registers.add(new Register("large-items", IntStream.of(key))));
    client =
        new FutureTask<>(
            () -> run(Math.min(BYTES_PER_SECOND_MAX, RUN_BYTES_MAX / length.toSeconds())));
    Thread.ofPlatform().daemon().name("large-writes").start(client);
  }

  /** Returns the number of writes. */
  private int run(long bytesPerSecond) throws InterruptedException {
    long bytes = 0;
    while (!stopped.await(1_000 * bytes / bytesPerSecond, TimeUnit.MILLISECONDS)) {
      Register register = registers.get(lastVersion % registers.size());
      read(register);
      write(register, ++lastVersion);
      bytes = (long) value(lastVersion).length() * register.keys.size();
    }
    return lastVersion;
  }

  /** Incompressible; of the maximum size for odd versions. */
  private static String value(int version) {
    SplittableRandom content = new SplittableRandom(version);
    int length = version % 2 == 1 ? VALUE_BYTES_MAX : content.nextInt(VALUE_BYTES_MAX);
    byte[] bytes = new byte[length / 4 * 3];
    content.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private boolean write(Register register, int version) {
    String attributes = ",'n':{'N':'%d'},'v':{'S':'%s'}".formatted(version, value(version));
    if (send(register, "Put", "TransactWriteItems", key -> "'Item':{" + key + attributes + "}")
        == null) {
      register.unknown.add(version);
      return false;
    }
    register.version = version;
    acknowledged.merge(register.table, 1, Integer::sum);
    return true;
  }

  private boolean read(Register register) {
    String consistent = register.keys.size() == 1 ? ",'ConsistentRead':true" : "";
    Json.ObjectOf response =
        send(register, "Get", "TransactGetItems", key -> "'Key':{" + key + "}" + consistent);
    if (response == null) {
      return false;
    }
    List<Json> items =
        response.member("Responses").orElse(null) instanceof Json.ArrayOf all
            ? all.elements()
            : List.of(response);
    List<Integer> versions = items.stream().map(LargeWrites::checkedVersion).distinct().toList();
    assertEquals(1, versions.size(), "torn transaction: " + versions);
    if (register.unknown.remove(versions.getFirst())) {
      register.version = versions.getFirst();
    }
    assertEquals(register.version, versions.getFirst(), register.table + register.keys);
    return true;
  }

  /** Returns 0 if there is no item. */
  private static int checkedVersion(Json response) {
    if (!(((Json.ObjectOf) response).member("Item").orElse(null) instanceof Json.ObjectOf item)) {
      return 0;
    }
    int version = Integer.parseInt(attribute(item, "n", "N"));
    assertTrue(value(version).equals(attribute(item, "v", "S")), "corrupt version " + version);
    return version;
  }

  private static String attribute(Json.ObjectOf item, String name, String type) {
    return ((Json.ObjectOf) item.member(name).orElseThrow()).text(type).orElseThrow();
  }

  /** Sends a single-item request, or a transaction for several. Returns null if that failed. */
  private Json.@Nullable ObjectOf send(
      Register register, String action, String transaction, UnaryOperator<String> members) {
    List<String> requests =
        register.keys.stream()
            .map(key -> "{'TableName':'" + register.table + "'," + members.apply(key) + "}")
            .toList();
    boolean isSingle = requests.size() == 1;
    String body =
        isSingle
            ? requests.getFirst()
            : requests.stream()
                .map(request -> "{'" + action + "':" + request + "}")
                .collect(Collectors.joining(",", "{'TransactItems':[", "]}"));
    HttpResponse<String> response =
        control.call(
            random.nextInt(nodes), isSingle ? action + "Item" : transaction, body, REQUEST_MAX);
    if (response == null || response.statusCode() >= 500 || Signer.isSkewed(response.body())) {
      return null;
    }
    if (response.statusCode() == 200) {
      return (Json.ObjectOf) Json.parse(response.body());
    }
    assertTrue(RETRYABLE.matcher(response.body()).find(), response.body());
    return null;
  }

  /**
   * Stops writing, verifies all items and that the largest writes still succeed. Returns a summary.
   */
  String judge() throws Exception {
    stop();
    int writes = client.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    String summary = "large writes: " + writes + ", acknowledged " + acknowledged;
    for (Register register : registers) {
      Liveness.await(() -> read(register) ? null : "failed to read " + register.table);
      Liveness.await(() ->
          write(register, 2 * ++lastVersion + 1) ? null : "failed to write " + register.table);
    }
    return summary;
  }

  void stop() {
    stopped.countDown();
  }

  @Override
  public void close() {
    stop();
  }
}
