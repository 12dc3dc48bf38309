package dev.partita.server.admin;

import dev.partita.global.link.LinkState;
import dev.partita.global.link.RegionLinks;
import dev.partita.global.replication.ReplicaStatus;
import dev.partita.global.replication.Replication;
import dev.partita.global.replication.Verification;
import dev.partita.server.admin.response.RegionResponses.Difference;
import dev.partita.server.admin.response.RegionResponses.Link;
import dev.partita.server.admin.response.RegionResponses.Replica;
import dev.partita.server.admin.response.RegionResponses.Status;
import dev.partita.server.admin.response.RegionResponses.Table;
import dev.partita.server.admin.response.RegionResponses.VerifiedRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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

  void addTo(Backlogs backlogs) {
    backlogs.add(
        ChangeConsumer.REPLICATION,
        () ->
            replication.localStatuses().stream()
                .collect(
                    Collectors.toMap(ReplicaStatus::table, ReplicaStatus::lagMillis, Math::max)));
  }

  private Status status() throws IOException {
    RegionLinks links = replication.links();
    Map<String, List<Replica>> replicas = new TreeMap<>();
    for (ReplicaStatus status : replication.statuses()) {
      replicas.computeIfAbsent(status.table(), _ -> new ArrayList<>()).add(describe(status));
    }
    List<Table> tables = new ArrayList<>();
    replicas.forEach((name, ofTable) -> tables.add(new Table(name, ofTable)));
    return new Status(
        links.region(),
        links.regions().stream().map(each -> describe(each, links.state(each))).toList(),
        tables);
  }

  private static Link describe(String region, LinkState link) {
    return new Link(region, link.connected(), link.clockAheadMillis(), link.detail());
  }

  private static Replica describe(ReplicaStatus status) {
    return new Replica(
        status.region(),
        status.state().name(),
        status.lagMillis(),
        status.backlogChanges(),
        status.sentItems(),
        status.conflicts(),
        status.resyncs(),
        status.heldBackItems(),
        status.error().isEmpty() ? null : status.error());
  }

  private VerifiedRange verify(AdminParameters parameters) throws IOException, AdminException {
    byte[] from = cursor(parameters.optionalText("From"));
    Verification result;
    try {
      result = replication.verify(parameters.text("TableName"), from);
    } catch (IllegalArgumentException unknown) {
      throw AdminException.notFound(String.valueOf(unknown.getMessage()));
    }
    byte[] next = result.next();
    return new VerifiedRange(
        result.regions(),
        result.items(),
        result.tombstones(),
        result.lagging(),
        result.diverged(),
        result.examples().stream()
            .map(each -> new Difference(ScrubReportJson.key(each.key()), each.byRegion()))
            .toList(),
        next == null ? null : HexFormat.of().formatHex(next));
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

  void writeMetrics(MetricsText text) {
    new ReplicationMetrics(text, replication.links(), replication.localStatuses()).write();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
