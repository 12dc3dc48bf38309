package dev.partita.engine.testcontrol;

import dev.partita.base.Clock;
import dev.partita.engine.stream.StreamFaults;
import dev.partita.engine.testcontrol.AwsHabits.Habit;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Draws when and how much tables behave as on AWS, from the seed of their habits. Thread-safe. */
final class AwsChance implements StreamFaults {
  /** The lag of stale reads. */
  static final Duration READ_LAG = Duration.ofMillis(30);

  private static final Duration TRANSITION = Duration.ofMillis(500);
  private static final long INDEX_LAG_MILLIS_MIN = 10;
  private static final long INDEX_LAG_MILLIS_MAX = 90;

  /** The lag of an index changes every 64 milliseconds, a power of two. */
  private static final int INDEX_LAG_STEP_BITS = 6;

  /** One read in this many meets the lagging replica: AWS has three, and the leader is one. */
  private static final int READS_PER_STALE_ONE = 3;

  private static final int BATCHES_PER_PARTIAL_ONE = 4;
  private static final int LISTINGS_PER_THROTTLED_ONE = 4;
  private static final int EMPTY_PAGES_MAX = 5;

  private final Clock clock;
  private final AtomicLong draws = new AtomicLong();
  private volatile AwsHabits habits;

  AwsChance(Clock clock, AwsHabits habits) {
    this.clock = clock;
    this.habits = habits;
  }

  AwsHabits habits() {
    return habits;
  }

  void become(AwsHabits next) {
    habits = next;
    draws.set(0);
  }

  /** Milliseconds by which the indexes of a table lag now. */
  long indexLagMillis(String tableName) {
    AwsHabits now = habits;
    if (!now.has(Habit.INDEXES, tableName)) {
      return 0;
    }
    long moment = clock.wallMillis() >> INDEX_LAG_STEP_BITS;
    long more = INDEX_LAG_MILLIS_MAX - INDEX_LAG_MILLIS_MIN + 1;
    return INDEX_LAG_MILLIS_MIN
        + Math.floorMod(mixed(now.seed() + moment * 31 + tableName.hashCode()), more);
  }

  /** Whether the next eventually consistent read of a table sees a past state. */
  boolean drawsStaleRead(String tableName) {
    return habits.has(Habit.READS, tableName) && draw(READS_PER_STALE_ONE) == 0;
  }

  /** How long tables and indexes of this name stay CREATING, UPDATING and DELETING. */
  Duration transition(String tableName) {
    return habits.has(Habit.STATUSES, tableName) ? TRANSITION : Duration.ZERO;
  }

  /** How many of the {@code size} parts of a batch for a table are carried out, at least one. */
  int drawCarriedOut(String tableName, int size) {
    boolean isWhole =
        size < 2 || !habits.has(Habit.BATCHES, tableName) || draw(BATCHES_PER_PARTIAL_ONE) != 0;
    return isWhole ? size : 1 + draw(size - 1);
  }

  @Override
  public int drawEmptyPages(String tableName) {
    return habits.has(Habit.STREAMS, tableName) ? 1 + draw(EMPTY_PAGES_MAX) : 0;
  }

  @Override
  public boolean drawsThrottledListing(String tableName) {
    return habits.has(Habit.STREAMS, tableName) && draw(LISTINGS_PER_THROTTLED_ONE) == 0;
  }

  private int draw(int bound) {
    return (int)
        Math.floorMod(
            mixed(habits.seed() * 0x9e3779b97f4a7c15L + draws.getAndIncrement()), (long) bound);
  }

  /** The finalizer of MurmurHash3: neighbouring inputs give unrelated numbers. */
  private static long mixed(long value) {
    long mixed = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
    mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return mixed ^ (mixed >>> 33);
  }
}
