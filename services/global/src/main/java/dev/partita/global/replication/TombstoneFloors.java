package dev.partita.global.replication;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.TableReplica;
import dev.partita.engine.metadata.TableDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the metadata leader, releases the tombstones that no member needs any more: those older than
 * the time up to which all members have delivered to each other. Runs until it is interrupted.
 */
final class TombstoneFloors implements Runnable {
  private static final Logger LOGGER = LoggerFactory.getLogger(TombstoneFloors.class);
  private static final long INTERVAL_MILLIS = 30_000;
  private static final long TICK_MILLIS = 500;
  private static final int TABLES_AT_ONCE = 64;

  /** A tombstone is dated by the local clock, its delivery by the clock of its origin. */
  private static final long MARGIN_MILLIS = 60_000;

  private record Asked(
      TableDescriptor table, Roster roster, CompletableFuture<Map<Integer, Progress>> reports) {}

  private final ReplicationHost host;
  private final Reports reports;

  TombstoneFloors(ReplicationHost host, Reports reports) {
    this.host = host;
    this.reports = reports;
  }

  /** The floor that the reports of all members allow; 0 for none. */
  static long floor(Roster roster, Map<Integer, Progress> reports) {
    long millis = HybridLogicalClock.wallMillis(Progress.horizon(roster, reports)) - MARGIN_MILLIS;
    return millis <= 0 ? 0 : HybridLogicalClock.endOf(millis);
  }

  @Override
  public void run() {
    try {
      long passedAt = host.clock().wallMillis();
      while (true) {
        Blocking.pause(TICK_MILLIS);
        // The floor follows wall time, so a step of the clock makes a pass due.
        long now = host.clock().wallMillis();
        if (Math.abs(now - passedAt) >= INTERVAL_MILLIS && host.catalog().isLed()) {
          pass();
          passedAt = now;
        }
      }
    } catch (IOException interrupted) {
      LOGGER.debug("Stopped collecting tombstones");
    }
  }

  private void pass() throws IOException {
    List<Asked> asked = new ArrayList<>();
    for (TableDescriptor table : host.catalog().tables().values()) {
      Roster roster = Roster.of(table);
      if (roster != null) {
        asked.add(new Asked(table, roster, reports.ofMembers(table.tableId(), roster, false)));
      }
      if (asked.size() == TABLES_AT_ONCE) {
        collect(asked);
        asked.clear();
      }
    }
    collect(asked);
  }

  private void collect(List<Asked> tables) throws IOException {
    for (Asked asked : tables) {
      try {
        long floor = floor(asked.roster, Messages.await(asked.reports));
        if (floor > 0 && asked.roster.equals(Roster.of(host.feed(asked.table).table()))) {
          new TableReplica(host.feed(asked.table)).collectTombstones(floor);
        }
      } catch (IOException | RuntimeException failure) {
        // Tombstones stay until the next pass; the senders report an unreachable member.
        Blocking.checkInterrupt();
        LOGGER.debug("Failed to collect the tombstones of table {}", asked.table.name(), failure);
      }
    }
  }
}
