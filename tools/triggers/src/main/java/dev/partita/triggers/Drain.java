package dev.partita.triggers;

import dev.partita.base.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a caller wait until a consumer has processed its stream. A round is complete when each shard
 * has returned an empty page to a request of that round, without moving its iterator and with
 * nothing left to deliver. On Partita, unlike on AWS, such a page follows all acknowledged writes.
 * During a round, the readers skip their pauses. Thread-safe, with one caller at a time.
 */
final class Drain {
  /** The value of {@link #round} while nobody waits. */
  static final long IDLE = 0;

  /** A batch that has failed more retries ends a wait, which could otherwise only time out. */
  private static final int RETRIES_MAX = 10;

  private final Map<String, Long> completedRounds = new HashMap<>();
  private boolean isEnabled;
  private boolean hasBegun;
  private boolean hasEnded;
  private long rounds;
  private long round = IDLE;
  private @Nullable String failure;
  private @Nullable String stuck;
  private @Nullable String lost;
  private @Nullable String broken;

  /** Without this, the readers pause as usual and nobody can wait. */
  synchronized void enable() {
    isEnabled = true;
  }

  synchronized long round() {
    return round;
  }

  /** Sets the shards that may have unread records. Their starting positions are fixed by now. */
  synchronized void track(Collection<String> shardIds) {
    completedRounds.keySet().retainAll(shardIds);
    shardIds.forEach(id -> completedRounds.putIfAbsent(id, IDLE));
    hasBegun = true;
    notifyAll();
  }

  /** Records that a request of this round has found a shard empty. */
  synchronized void reachedEnd(String shardId, long ofRound) {
    if (ofRound != IDLE) {
      completedRounds.replace(shardId, ofRound);
      notifyAll();
    }
  }

  synchronized void failed(String cause, int retries) {
    failure = cause;
    if (retries > RETRIES_MAX) {
      stuck = "a batch keeps failing: " + cause;
      notifyAll();
    }
  }

  synchronized void gaveUp(String cause) {
    lost = "records were given up: " + cause;
  }

  /** Records the end of the consumer, with the reason if it has failed. */
  synchronized void ended(@Nullable String reason) {
    hasEnded = true;
    broken = reason;
    notifyAll();
  }

  /** The pause of a reader between two requests. */
  Pause betweenPolls(String shardId, Pause usual) {
    return until(usual, () -> completedRounds.getOrDefault(shardId, IDLE) < round);
  }

  /** The pause of a reader between two attempts. */
  Pause betweenAttempts(Pause usual) {
    return until(usual, () -> round != IDLE && stuck == null);
  }

  private synchronized Pause until(Pause usual, BooleanSupplier isOver) {
    return isEnabled ? duration -> await(isOver, deadline(duration)) : usual;
  }

  static long deadline(Duration duration) {
    return Clock.SYSTEM.monotonicNanos() + duration.toNanos();
  }

  /** Returns whether the condition holds. */
  private synchronized boolean await(BooleanSupplier condition, long deadlineNanos)
      throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (!condition.getAsBoolean()) {
      long left = deadlineNanos - Clock.SYSTEM.monotonicNanos();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  /** Waits until the starting positions are fixed. Returns what prevents that, if anything. */
  synchronized Optional<String> awaitBegin(long deadlineNanos) throws InterruptedException {
    return await(() -> hasBegun || hasEnded, deadlineNanos)
        ? Optional.ofNullable(broken)
        : Optional.of("timed out while waiting for the server to describe the stream");
  }

  synchronized void beginRound() {
    if (round == IDLE) {
      stuck = null;
    }
    round = ++rounds;
    notifyAll();
  }

  /** Waits until the round is complete. Returns what prevents that, if anything. */
  synchronized Optional<String> awaitRound(long deadlineNanos) throws InterruptedException {
    if (!await(() -> hasEnded || stuck != null || isRoundComplete(), deadlineNanos)) {
      return Optional.of("timed out" + (failure == null ? "" : "; the last failure: " + failure));
    }
    if (hasEnded && broken == null) {
      // A table of the same name has another stream, which nobody reads.
      return Optional.of(
          "the stream was disabled or its table deleted, so later changes are not delivered");
    }
    return Optional.ofNullable(broken == null ? stuck : broken);
  }

  private boolean isRoundComplete() {
    return hasBegun && completedRounds.values().stream().allMatch(last -> last == round);
  }

  /** Ends a wait. Returns the cause if records were given up since the last one. */
  synchronized Optional<String> rest() {
    Optional<String> cause = Optional.ofNullable(lost);
    round = IDLE;
    failure = null;
    lost = null;
    return cause;
  }
}
