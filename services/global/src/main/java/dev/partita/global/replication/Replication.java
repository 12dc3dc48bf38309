package dev.partita.global.replication;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.global.link.RegionLinks;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The replication of one region's global tables, on one node. Thread-safe. */
public final class Replication implements ReplicationProgress, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Replication.class);
  private static final long RECONCILE_MILLIS = 100;
  private static final long STOP_MILLIS = 5_000;

  private final ReplicationHost host;
  private final Senders senders;
  private final Reports reports;
  private final Inbox inbox;
  private final List<Thread> threads;
  private final BlockingQueue<Boolean> changed = new ArrayBlockingQueue<>(1);

  private Replication(ReplicationHost host) {
    this.host = host;
    this.senders = new Senders(host);
    this.reports = new Reports(host, senders);
    this.inbox = new Inbox(host, reports);
    Thread.Builder daemon = Thread.ofPlatform().daemon();
    this.threads =
        List.of(
            daemon.name("replication").unstarted(this::supervise),
            daemon.name("tombstones").unstarted(new TombstoneFloors(host, reports)));
  }

  /** Starts to receive, and to send whenever this node is the metadata leader. */
  public static Replication start(ReplicationHost host) {
    Replication replication = new Replication(host);
    replication.reports.listen();
    replication.inbox.listen();
    host.catalog().listen(replication::tableChanged);
    replication.threads.forEach(Thread::start);
    return replication;
  }

  private void tableChanged(TableDescriptor table) {
    if (table.replication() != null) {
      var _ = changed.offer(true);
    }
  }

  private void supervise() {
    try {
      while (true) {
        try {
          senders.reconcile(reports);
        } catch (RuntimeException | OutOfMemoryError failure) {
          LOGGER.error("Failed to start the replication of a table; retrying", failure);
        }
        var _ = changed.poll(RECONCILE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isFilled(int tableId, int member) {
    TableDescriptor table = host.catalog().find(tableId);
    Roster roster = Roster.of(table);
    if (table == null || roster == null) {
      return false;
    }
    Roster.Member joiner = roster.member(member);
    SenderState state = SenderState.find(table, roster.globalId(), member);
    return joiner != null
        && joiner.source() == roster.self()
        && state != null
        && state.isComplete(roster);
  }

  @Override
  public boolean isDelivered(int tableId, long time) {
    TableDescriptor table = host.catalog().find(tableId);
    Roster roster = Roster.of(table);
    if (table == null || roster == null) {
      return table != null;
    }
    Progress progress = senders.progress(table, roster, /* isUrgent= */ true);
    return roster.others().stream()
        .allMatch(each -> each.isDeleting() || progress.to(each.number()).delivered() >= time);
  }

  /** The links to the other regions. */
  public RegionLinks links() {
    return host.links();
  }

  /** The senders that run on this node; empty unless it is the metadata leader. */
  public List<ReplicaStatus> localStatuses() {
    return senders.statuses();
  }

  /** The senders of this region, sorted by table and region. Blocks to ask the metadata leader. */
  public List<ReplicaStatus> statuses() throws IOException {
    return Messages.await(reports.statuses());
  }

  /**
   * Compares the replicas of a table for about a second. Blocks.
   *
   * @param from {@link Verification#next} of the previous call; empty for the start of the table
   * @throws IllegalArgumentException if there is no global table with this name
   * @throws IOException if a replica does not respond
   */
  public Verification verify(String tableName, byte[] from) throws IOException {
    TableDescriptor table = host.catalog().find(tableName);
    Roster roster = Roster.of(table);
    if (table == null || roster == null) {
      throw new IllegalArgumentException(
          "region " + host.links().region() + " has no global table " + tableName);
    }
    return new Verifier(host, reports, table, roster).slice(from);
  }

  /** Stops sending and receiving. Unconfirmed writes are sent again after the next start. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join(STOP_MILLIS);
      }
      senders.stop();
      inbox.stop();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
