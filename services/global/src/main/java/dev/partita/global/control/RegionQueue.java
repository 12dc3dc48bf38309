package dev.partita.global.control;

import dev.partita.engine.metadata.GlobalTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Orders the reconciliation that depends on one region. Its cost and its rate of messages do not
 * grow with the number of tables: unchanged tables and retries take turns. Used by one thread at a
 * time. Times are monotonic.
 */
final class RegionQueue {
  /** The interval of the turns. */
  static final long TURN_MILLIS = 200;

  private static final int RUNNING_MAX = 8;
  private static final long RETRY_MILLIS = 250;

  /** Unchanged versions are exchanged, so that a removed member finds out, but not more often. */
  private static final long EXCHANGE_MILLIS = 2_000;

  /** Work for one table that is repeated, never concurrently. */
  static final class Slot {
    final int tableId;
    final RegionQueue queue;

    /** The number of the member with which it exchanges versions; null for transitions. */
    final @Nullable Integer member;

    volatile @Nullable String failure;

    /** Of an exchange: the version that the member has seen, and what it said. */
    volatile @Nullable GlobalTable sent;

    volatile Message.Standing standing = Message.Standing.PRESENT;

    /** Whether the last exchange revealed something that no message had announced. */
    volatile boolean hasNews;

    private boolean isRunning;
    private long endedMillis;
    private @Nullable SequencedSet<Slot> waitsIn;

    Slot(int tableId, RegionQueue queue, @Nullable Integer member) {
      this.tableId = tableId;
      this.queue = queue;
      this.member = member;
    }
  }

  private final SequencedSet<Slot> due = new LinkedHashSet<>();
  private final SequencedSet<Slot> failed = new LinkedHashSet<>();

  /** Exchanges of tables whose members are joining or leaving, and of all others. */
  private final SequencedSet<Slot> changing = new LinkedHashSet<>();

  private final SequencedSet<Slot> resting = new LinkedHashSet<>();

  private int running;
  private boolean isFailing;
  private long nextTurnMillis = Long.MIN_VALUE;

  /** How many resting exchanges do not wait for a turn of their own. */
  private int hurried;

  /** Queues work that has something to do. */
  void add(Slot slot) {
    move(slot, slot.failure == null ? due : failed);
  }

  /** Queues an exchange whose member has the present version. */
  void rest(Slot slot, boolean isTableAtRest) {
    move(slot, isTableAtRest ? resting : changing);
  }

  void remove(Slot slot) {
    move(slot, null);
  }

  /** Running work is queued again when it has ended. */
  private static void move(Slot slot, @Nullable SequencedSet<Slot> to) {
    if (slot.isRunning || (to != null && to.contains(slot))) {
      return;
    }
    if (slot.waitsIn != null) {
      slot.waitsIn.remove(slot);
    }
    slot.waitsIn = to;
    if (to != null) {
      to.add(slot);
    }
  }

  /** The work to start now. Each must be passed to {@link #ended}. */
  List<Slot> start(long nowMillis) {
    boolean isTurn = nowMillis >= nextTurnMillis;
    List<Slot> started = new ArrayList<>();
    int retries = !isFailing ? RUNNING_MAX / 2 : isTurn ? 1 : 0;
    take(failed, retries, nowMillis - RETRY_MILLIS, started);
    if (isTurn) {
      nextTurnMillis = nowMillis + TURN_MILLIS;
      take(changing, isFailing ? 1 : RUNNING_MAX / 2, nowMillis - EXCHANGE_MILLIS, started);
      int before = started.size();
      take(
          resting,
          isFailing ? 1 : Math.clamp(hurried, 1, RUNNING_MAX),
          nowMillis - EXCHANGE_MILLIS,
          started);
      hurried = Math.max(0, hurried - (started.size() - before));
    }
    take(due, RUNNING_MAX, Long.MAX_VALUE, started);
    return started;
  }

  private void take(SequencedSet<Slot> from, int count, long endedBy, List<Slot> started) {
    for (int left = Math.min(count, RUNNING_MAX - running); left > 0 && !from.isEmpty(); left--) {
      Slot slot = from.getFirst();
      if (slot.endedMillis > endedBy) {
        return;
      }
      remove(slot);
      slot.isRunning = true;
      running++;
      started.add(slot);
    }
  }

  void ended(Slot slot, long nowMillis) {
    running--;
    slot.isRunning = false;
    slot.endedMillis = nowMillis;
    isFailing = slot.failure != null;
    // A region that was cut off, or was removed from one table, may be removed from all.
    if (isFailing || slot.hasNews) {
      hurried = resting.size() + RUNNING_MAX;
    }
    slot.hasNews = false;
  }

  /** Whether something may start or end before the next turn. */
  boolean isBusy() {
    return running > 0 || !due.isEmpty() || (!isFailing && !failed.isEmpty());
  }
}
