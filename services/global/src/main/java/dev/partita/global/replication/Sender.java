package dev.partita.global.replication;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.FeedBrokenException;
import dev.partita.engine.feed.FeedEnd;
import dev.partita.engine.feed.OutgoingWrites;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.feed.TableReplica;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.owner.TableOwnership;
import dev.partita.engine.task.Defects;
import dev.partita.global.replication.ReplicaStatus.State;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends this region's writes of one table to one member, on a virtual thread, until the thread is
 * interrupted. It works in rounds: a round sends all present changes and waits for them, so the
 * next one batches whatever was written meanwhile. A pending scan gets a slice after each round.
 *
 * <p>With nothing left to do it sleeps until it is woken, and a survey of all sleeping senders
 * advances its delivered time.
 */
final class Sender implements Runnable {
  /** How often time is closed, by a sender that works or by the survey of those that sleep. */
  static final long CLOSE_MILLIS = 10_000;

  /** While a scan waits for other members, or a confirmation is not due yet. */
  private static final long POLL_MILLIS = 200;

  /** Lets writes accumulate, which saves log entries at the receiver. */
  private static final long ROUND_GAP_MILLIS = 10;

  /** Confirming and closing time each cost a log entry in every group of the table. */
  private static final long CONFIRM_MILLIS = 1_000;

  private static final long HURRIED_CLOSE_MILLIS = 50;
  private static final long HURRY_MILLIS = 1_000;
  private static final long BACKLOG_MILLIS = 250;
  private static final long BACKOFF_MILLIS_MAX = 1_000;

  /** The receiver has merged all writes up to {@code time}, as far as a roster required. */
  private record Delivered(int departures, long time) {}

  /** A sender that has delivered and confirmed all changes up to an end, except withheld ones. */
  record Idle(Sender sender, FeedEnd end, int departures, long withheldAfter) {}

  private final ReplicationHost host;
  private final TableOwnership ownership;
  private final TableFeed feed;
  private final TableReplica replica;
  private final Subscriber subscriber;
  private final TableScan scan;
  private final Destination destination;
  private final Semaphore confirmations;
  private final SenderFigures figures;
  private final BlockingQueue<Boolean> signal = new ArrayBlockingQueue<>(1);
  private volatile Delivered delivered = new Delivered(0, 0);
  private volatile long hurriedUntil = Long.MIN_VALUE;
  private volatile @Nullable Idle idle;
  private volatile @Nullable String followed;
  private volatile boolean isUnmeasured;
  private volatile long closedAt;
  private volatile long measuredAt;
  private boolean isConfirmed;
  private boolean isRetrying;
  private long confirmedAt;
  private OutgoingWrites.@Nullable Position acknowledged;

  /** The stop at which a write was withheld since the confirmed position was opened. */
  private long withheldAfter = Roster.NO_STOP;

  Sender(
      ReplicationHost host,
      TableOwnership ownership,
      Reports reports,
      Destination destination,
      Semaphore confirmations,
      TableDescriptor table,
      String globalId,
      Roster.Member receiver) {
    this.host = host;
    this.ownership = ownership;
    this.feed = ownership.feed(table);
    this.replica = new TableReplica(feed);
    this.destination = destination;
    this.confirmations = confirmations;
    this.figures = new SenderFigures(host, table.name(), receiver.region());
    this.subscriber = new Subscriber(feed, host.random(), figures, globalId, receiver.number());
    this.scan = new TableScan(host, reports, feed, subscriber, figures);
    this.closedAt = host.millis() - CLOSE_MILLIS;
    this.confirmedAt = host.millis();
    this.measuredAt = host.millis();
  }

  ReplicaStatus status() {
    return figures.status();
  }

  /** The time up to which all writes are delivered; 0 if that is unknown for this roster. */
  long delivered(Roster roster) {
    Delivered known = delivered;
    return known.departures == roster.departures() ? known.time : 0;
  }

  /** Keeps the delivered time close to the present for a moment, because someone waits for it. */
  void hurry() {
    boolean wasHurried = isHurried();
    hurriedUntil = host.millis() + HURRY_MILLIS;
    if (!wasHurried || idle != null) {
      wake();
    }
  }

  /** The table may have changed. Does not block. */
  void wake() {
    isUnmeasured = true;
    var _ = signal.offer(true);
  }

  /** Null unless the sender sleeps. */
  @Nullable Idle idle() {
    return idle;
  }

  /** The table had no change after the end of {@code surveyed} and up to a closed time. */
  void advance(Idle surveyed, long closed) {
    Delivered known = delivered;
    long time = Math.min(closed, surveyed.withheldAfter);
    // A race with a round is harmless, because both values are true.
    if (known.departures != surveyed.departures || known.time < time) {
      delivered = new Delivered(surveyed.departures, time);
    }
    closedAt = host.millis();
  }

  /** The survey could not advance the delivered time, so the next round does. */
  void closeOwnTime() {
    closedAt = host.millis() - CLOSE_MILLIS;
    wake();
  }

  /** Updates the figures of a changed table whose sender waits for the budget or for a retry. */
  void measureIfStalled() throws IOException {
    String subscription = followed;
    if (subscription != null
        && isUnmeasured
        && idle == null
        && host.millis() - measuredAt >= CLOSE_MILLIS) {
      isUnmeasured = false;
      long backlog = replica.changes(subscription).backlog();
      figures.backlog(backlog);
      if (backlog > 0) {
        figures.behind(host.clock().wallMillis());
      }
      // If the sender has caught up meanwhile, another round corrects the figures.
      var _ = signal.offer(true);
    }
  }

  @Override
  public void run() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        follow();
      } catch (FeedBrokenException broken) {
        subscriber.broke(Messages.reason(broken));
      } catch (IOException | RuntimeException | OutOfMemoryError failure) {
        if (!Thread.currentThread().isInterrupted()) {
          Defects.haltIfFatal("replication to another region", failure);
          backOff(figures.failed(failure));
        }
      }
    }
  }

  private void backOff(long failingMillis) {
    isRetrying = true;
    try {
      Thread.sleep(Math.min(failingMillis / 4, BACKOFF_MILLIS_MAX));
      destination.awaitRetry(failingMillis);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Follows the subscription from its confirmed position. Returns when a member has left, or when
   * withheld writes may have become due.
   */
  private void follow() throws IOException {
    if (!isConfirmed) {
      confirmOwnership();
      isConfirmed = true;
    }
    String subscription = subscriber.subscribe().id();
    followed = subscription;
    OutgoingWrites changes = replica.changes(subscription);
    subscriber.opened(changes.since());
    Roster roster = subscriber.roster();
    Roster.Member receiver = subscriber.receiver();
    acknowledged = null;
    withheldAfter = Roster.NO_STOP;
    try (SendWindow window =
        new SendWindow(
            () -> TimeAdoption.stamp(Messages.request(roster, receiver), host),
            body -> Messages.send(host.links(), receiver.region(), Messages.WRITES, body),
            destination.budget,
            figures,
            () -> whileSending(changes, subscription))) {
      while (canContinue(subscriber.roster())) {
        boolean sent = round(changes, subscription, window);
        boolean scanned = subscriber.state().scanFrom() != null && scan.slice(window);
        succeeded();
        if (sent && !scanned) {
          Blocking.pause(ROUND_GAP_MILLIS);
        } else if (!scanned) {
          awaitWork(changes);
        }
      }
    } catch (IOException failure) {
      // Otherwise a link that fails more often than we confirm would make no progress.
      try {
        confirm(changes);
      } catch (IOException also) {
        failure.addSuppressed(also);
      }
      throw failure;
    }
    confirm(changes);
  }

  /** A new owner must know all that its predecessor was told, such as a disassociation. */
  private void confirmOwnership() throws IOException {
    try {
      confirmations.acquire();
    } catch (InterruptedException stopped) {
      throw interruption();
    }
    try {
      ownership.confirm();
    } finally {
      confirmations.release();
    }
  }

  private void succeeded() {
    figures.succeeded();
    if (isRetrying) {
      isRetrying = false;
      destination.recovered();
    }
  }

  /** Follows a round that had nothing to send. */
  private void awaitWork(OutgoingWrites changes) throws InterruptedIOException {
    SenderState state = subscriber.state();
    try {
      if (isHurried()) {
        var _ = signal.poll(HURRIED_CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      } else if (acknowledged != null || state.scanFrom() != null) {
        var _ = signal.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } else {
        idle = new Idle(this, changes.end(), state.departures(), withheldAfter);
        var _ = signal.take();
      }
    } catch (InterruptedException stopped) {
      throw interruption();
    } finally {
      idle = null;
    }
  }

  private static InterruptedIOException interruption() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  private boolean canContinue(Roster roster) {
    return subscriber.state().departures() == roster.departures() && roster.stop() <= withheldAfter;
  }

  private boolean isHurried() {
    return host.millis() < hurriedUntil;
  }

  private boolean round(OutgoingWrites changes, String subscription, SendWindow window)
      throws IOException {
    SenderState state = subscriber.state();
    boolean isScanning = state.scanFrom() != null;
    long closed = 0;
    if (!isScanning) {
      figures.enter(State.STREAMING);
      if (host.millis() - closedAt >= (isHurried() ? HURRIED_CLOSE_MILLIS : CLOSE_MILLIS)) {
        // The subscription may have started at the time of a group that is ahead of the others.
        closed = feed.close(state.since()).closed();
        closedAt = host.millis();
      }
    }
    isUnmeasured = false;
    changes.refresh();
    subscriber.opened(changes.since());
    figures.backlog(changes.backlog());
    measuredAt = host.millis();
    if (isScanning && state.departures() == 0 && !subscriber.receiver().isJoining()) {
      // Only a departure starts a scan that is younger than its subscription. That starts at
      // the group's last write, which may precede the table.
      long subscribed = HybridLogicalClock.wallMillis(changes.since());
      figures.behind(Math.max(subscribed, feed.table().created()));
    }
    boolean sent = false;
    if (changes.isAtEnd()) {
      whileSending(changes, subscription);
    } else {
      sent = window.sendAll(() -> next(changes), /* isMetered= */ true);
    }
    figures.backlog(0);
    if (!isScanning || subscriber.receiver().isJoining()) {
      figures.caughtUp();
    } else {
      figures.behind(host.clock().wallMillis());
    }
    if (closed != 0) {
      delivered = new Delivered(state.departures(), Math.min(closed, withheldAfter));
    }
    return sent;
  }

  private SendWindow.@Nullable Page next(OutgoingWrites changes) throws IOException {
    OutgoingWrites.Page page = changes.next();
    if (page == null) {
      return null;
    }
    // Read after the page: a stop that the owner has not heard of will be later than these writes.
    ownership.checkLease();
    long stop = Math.min(withheldAfter, subscriber.roster().stop());
    List<VersionedWrite> writes =
        page.writes().stream().filter(write -> write.version().time() <= stop).toList();
    if (writes.size() < page.writes().size()) {
      withheldAfter = stop;
    }
    // Withheld writes stay unconfirmed, because the disassociation may be rolled back.
    OutgoingWrites.Position position = page.position();
    Runnable done = withheldAfter == Roster.NO_STOP ? () -> acknowledged = position : () -> {};
    return new SendWindow.Page(writes, writes.isEmpty() ? 0 : page.oldestWriteTime(), done);
  }

  /** Confirms, measures the backlog and detects its overflow, also while the receiver is silent. */
  private void whileSending(OutgoingWrites changes, String subscription) throws IOException {
    Blocking.checkInterrupt();
    if (host.millis() - confirmedAt >= CONFIRM_MILLIS) {
      confirm(changes);
    }
    if (host.millis() - measuredAt >= BACKLOG_MILLIS) {
      figures.backlog(replica.changes(subscription).backlog());
      measuredAt = host.millis();
    }
  }

  private void confirm(OutgoingWrites changes) throws IOException {
    OutgoingWrites.Position position = acknowledged;
    if (position != null) {
      changes.confirm(position);
      acknowledged = null;
      confirmedAt = host.millis();
    }
  }
}
