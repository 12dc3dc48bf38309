package dev.partita.server.admin;

import dev.partita.global.link.LinkState;
import dev.partita.global.link.RegionLinks;
import dev.partita.global.replication.ReplicaStatus;
import dev.partita.global.replication.Replication;
import dev.partita.global.replication.Verification;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The admin routes and metrics of global tables. They wait for other nodes on their own threads.
 */
public final class ReplicationRoutes implements AutoCloseable {
  private static final int THREADS_MAX = 16;
  private static final long IDLE_SECONDS = 10;

  /** A hash, a length, and the longest partition and sort keys, in hexadecimal. */
  private static final int CURSOR_CHARACTERS_MAX = 8 << 10;

  private final Replication replication;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          0,
          THREADS_MAX,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("admin-regions-", 0).factory());

  /** The routes of one region. */
  public ReplicationRoutes(Replication replication) {
    this.replication = replication;
  }

  void addTo(Map<String, AdminCommand> commands) {
    BlockingCommands blocking = new BlockingCommands("region", threads);
    commands.put("regions", blocking.of("GET", _ -> status()));
    commands.put("regions/verify", blocking.of("POST", this::verify, "TableName", "From"));
  }

  private Map<String, ?> status() throws IOException {
    RegionLinks links = replication.links();
    Map<String, List<Map<String, ?>>> replicas = new TreeMap<>();
    for (ReplicaStatus status : replication.statuses()) {
      replicas.computeIfAbsent(status.table(), _ -> new ArrayList<>()).add(describe(status));
    }
    List<Map<String, ?>> tables = new ArrayList<>();
    replicas.forEach((name, ofTable) -> {
      Map<String, Object> table = new LinkedHashMap<>();
      table.put("TableName", name);
      table.put("Replicas", ofTable);
      tables.add(table);
    });
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("Region", links.region());
    fields.put(
        "Links", links.regions().stream().map(each -> describe(each, links.state(each))).toList());
    fields.put("Tables", tables);
    return fields;
  }

  private static Map<String, Object> describe(String region, LinkState link) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("Region", region);
    fields.put("Connected", link.connected());
    fields.put("ClockAheadMillis", link.clockAheadMillis());
    fields.put("Detail", link.detail());
    return fields;
  }

  private static Map<String, Object> describe(ReplicaStatus status) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("Region", status.region());
    fields.put("State", status.state());
    fields.put("LagMillis", status.lagMillis());
    fields.put("BacklogChanges", status.backlogChanges());
    fields.put("SentItems", status.sentItems());
    fields.put("Conflicts", status.conflicts());
    fields.put("Resyncs", status.resyncs());
    fields.put("HeldBackItems", status.heldBackItems());
    if (!status.error().isEmpty()) {
      fields.put("Error", status.error());
    }
    return fields;
  }

  private Map<String, ?> verify(AdminParameters parameters) throws IOException, AdminException {
    byte[] from = cursor(parameters.optionalText("From"));
    Verification result;
    try {
      result = replication.verify(parameters.text("TableName"), from);
    } catch (IllegalArgumentException unknown) {
      throw AdminException.notFound(String.valueOf(unknown.getMessage()));
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("Regions", result.regions());
    fields.put("Items", result.items());
    fields.put("Tombstones", result.tombstones());
    fields.put("Lagging", result.lagging());
    fields.put("Diverged", result.diverged());
    fields.put("Examples", result.examples().stream().map(ReplicationRoutes::example).toList());
    byte[] next = result.next();
    if (next != null) {
      fields.put("Next", HexFormat.of().formatHex(next));
    }
    return fields;
  }

  private static byte[] cursor(@Nullable String text) throws AdminException {
    if (text == null) {
      return new byte[0];
    }
    if (text.length() < 2 * Long.BYTES
        || text.length() > CURSOR_CHARACTERS_MAX
        || text.length() % 2 != 0
        || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw AdminException.badRequest("From must be the Next of an earlier response");
    }
    return HexFormat.of().parseHex(text);
  }

  private static Map<String, Object> example(Verification.Example example) {
    Map<String, Object> fields = new LinkedHashMap<>();
    ScrubReportJson.putKey(fields, example.key());
    fields.put("Replicas", example.byRegion());
    return fields;
  }

  void writeMetrics(MetricsText text) {
    new ReplicationMetrics(text, replication.links(), replication.localStatuses()).write();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
