package dev.partita.base.time;

import dev.partita.base.Clock;
import dev.partita.base.time.ClockState.Pause;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The clock of a node: the machine's clock, without the steps that nothing has confirmed. Until a
 * step is confirmed, time continues from before it at the pace of the monotonic clock.
 *
 * <p>{@link #wallMillis} follows the majority of a cluster forward at once; otherwise it follows a
 * step that has lasted. {@link #expiryMillis} waits longer, also in a cluster, and follows steps
 * that add up to 28 days only after {@link #confirm()}. A suspension that the system reports is
 * elapsed time, not a step. Thread-safe.
 */
public final class ConfirmedClock implements Clock {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** For this long after a check, a reading costs one read of the machine's clock. */
  private static final long CHECK_INTERVAL_MILLIS = 100;

  /** Timestamps that lag are visible to clients, so they wait less than deletion does. */
  private static final long TIMESTAMP_WAIT_MILLIS_MAX = 300_000;

  /** 28 days, less a margin so that measurement error cannot release a step of that size. */
  public static final long HELD_STEP_MILLIS = Duration.ofDays(28).minusMinutes(1).toMillis();

  /** An hour of running removes a day from the sum of steps, so a laptop's nights do not add up. */
  private static final long DECAY_FACTOR = 24;

  /** A confirmation from another node holds for a time that is no further from this node's. */
  private static final long CONFIRMATION_SKEW_MILLIS_MAX = 60_000;

  /** A shorter gap between two runs needs no explanation. */
  private static final long RESTART_MILLIS_MAX = 120_000;

  /** How far two estimates of the same boot time may differ. */
  private static final long BOOT_TOLERANCE_MILLIS = 2_000;

  /** A node that has had no peers for this long is a cluster of one, and its own majority. */
  private static final long ALONE_MILLIS = 60_000;

  /** Every start lacks a majority at first; that is reported only after this time. */
  private static final long STARTING_MILLIS = 60_000;

  private static final long SAMPLE_NANOS_MAX = 20 * NANOS_PER_MILLI;
  private static final int SAMPLE_ATTEMPTS = 10;

  private final Clock machine;
  private final Uptime uptime;
  private final long waitMillis;
  private final long startNanos;
  private final StepFilter timestamps;
  private final StepFilter deletion;
  private volatile View view;
  private volatile Runnable recorder = () -> {};

  // Guarded by this, like the filters. Offsets are wall times minus elapsedMillis.
  private PeerClocks peers = PeerClocks.NONE;
  private long sampledNanos;
  private long elapsedMillis;
  private long suspendedMillis;
  private long machineOffset;

  /** Of the clock that the filters follow: the machine's, or the majority's. */
  private long sourceOffset;

  /** The offset of deletion without the recent steps that it has followed. */
  private long trustedOffset;

  private OptionalLong uptimeOffset = OptionalLong.empty();
  private boolean hasHistory;
  private boolean isAnchored;
  private boolean lacksMajority;
  private boolean isRestartGap;

  /** The result of a check: what to add to the machine's time. */
  private record View(long checkedAt, long wallCorrection, long expiryCorrection) {
    boolean covers(long machineMillis) {
      return machineMillis >= checkedAt && machineMillis < checkedAt + CHECK_INTERVAL_MILLIS;
    }
  }

  /**
   * Starts at the time of {@code machine}.
   *
   * @param wait how long a step must last, at most, until deletion follows it
   */
  public ConfirmedClock(Clock machine, Uptime uptime, Duration wait) {
    this.machine = machine;
    this.uptime = uptime;
    this.waitMillis = wait.toMillis();
    long now = sample();
    this.startNanos = sampledNanos;
    this.machineOffset = now;
    this.sourceOffset = now;
    this.trustedOffset = now;
    this.timestamps = new StepFilter(now, Math.min(waitMillis, TIMESTAMP_WAIT_MILLIS_MAX));
    this.deletion = new StepFilter(now, waitMillis);
    this.view = new View(now, 0, 0);
    readSuspension();
  }

  @Override
  public long wallMillis() {
    View known = view;
    long now = machine.wallMillis();
    if (known.covers(now)) {
      return now + known.wallCorrection;
    }
    known = check();
    return known.checkedAt + known.wallCorrection;
  }

  @Override
  public long expiryMillis() {
    View known = view;
    long now = machine.wallMillis();
    if (known.covers(now)) {
      return now + known.expiryCorrection;
    }
    known = check();
    return known.checkedAt + known.expiryCorrection;
  }

  @Override
  public long machineMillis() {
    return machine.wallMillis();
  }

  @Override
  public long monotonicNanos() {
    return machine.monotonicNanos();
  }

  /** Follows the majority of this node and {@code others} from now on. */
  public synchronized void join(PeerClocks others) {
    peers = others;
    check();
  }

  /** Has {@code task} called when a change must reach the record at once. It may block. */
  public void recordWith(Runnable task) {
    recorder = task;
  }

  /** Compares the time with the record of the previous run. Call it before anything is deleted. */
  public synchronized void resume(ClockRecord last) {
    long now = check().checkedAt;
    long stepAge = now - last.step();
    boolean hadStep = last.step() != 0 && stepAge >= 0;
    boolean isSameBoot =
        last.boot() != 0 && Math.abs(boot(machineOffset) - last.boot()) <= BOOT_TOLERANCE_MILLIS;
    // Without this, runs that are each shorter than the wait would never delete anything.
    boolean hasLasted =
        hadStep && !isSameBoot && stepAge >= waitMillis && now - last.time() < HELD_STEP_MILLIS;
    long known = hasLasted ? Math.max(last.step(), last.time()) : last.time();
    if (!isSameBoot && Math.abs(now - known) > RESTART_MILLIS_MAX) {
      deletion.follow(known - elapsedMillis);
      if (hadStep && stepAge < waitMillis) {
        deletion.await(machineOffset, elapsedMillis - stepAge);
        timestamps.follow(machineOffset - last.ignored());
        timestamps.await(machineOffset, elapsedMillis - stepAge);
      }
      isRestartGap = true;
    }
    hasHistory = true;
    long followed = last.step() == 0 ? last.ignored() : known - last.time();
    trustedOffset = deletion.offset() - decayed(followed, last, now);
    check();
  }

  /**
   * What remains of the sum of steps in a record. A reboot clears it: the times for which a machine
   * is switched off look like steps, and must not add up.
   */
  private long decayed(long stepsMillis, ClockRecord last, long now) {
    long ranMillis = (now - boot(machineOffset)) - (last.time() - last.boot());
    return last.boot() == 0 || uptimeOffset.isEmpty() || ranMillis < -BOOT_TOLERANCE_MILLIS
        ? 0
        : Math.max(0, stepsMillis - DECAY_FACTOR * Math.max(0, ranMillis));
  }

  /** What {@link #resume} needs at the next start. */
  public synchronized ClockRecord toRecord() {
    check();
    long offset = deletion.offset();
    return sourceOffset > offset
        ? new ClockRecord(
            elapsedMillis + trustedOffset,
            boot(trustedOffset),
            elapsedMillis + sourceOffset - deletion.waited(elapsedMillis),
            Math.max(0, sourceOffset - timestamps.offset()))
        : new ClockRecord(elapsedMillis + offset, boot(offset), 0, offset - trustedOffset);
  }

  /** Whether it has resumed from a record, or from {@link #inherit}. */
  public synchronized boolean hasHistory() {
    return hasHistory;
  }

  /** The last known time while deletion is held; otherwise empty. */
  public synchronized OptionalLong heldMillis() {
    check();
    // Until then, the last known time is only what this machine's clock showed at the start.
    return isHeld() && (hasHistory || isAnchored)
        ? OptionalLong.of(elapsedMillis + trustedOffset)
        : OptionalLong.empty();
  }

  /** Takes the {@link #heldMillis} of another node. Call it before anything is deleted. */
  public void inherit(long heldMillis) {
    synchronized (this) {
      check();
      hasHistory = true;
      trustedOffset = heldMillis - elapsedMillis;
      deletion.follow(trustedOffset);
      check();
    }
    recorder.run();
  }

  /**
   * Ends all waiting for steps. A majority still overrules the machine's clock.
   *
   * @return the time that is confirmed
   */
  public long confirm() {
    boolean wasWaiting;
    long confirmed;
    synchronized (this) {
      check();
      wasWaiting = sourceOffset > deletion.offset();
      confirmed = elapsedMillis + sourceOffset;
      timestamps.follow(sourceOffset);
      deletion.follow(sourceOffset);
      trustedOffset = sourceOffset;
      check();
    }
    if (wasWaiting) {
      recorder.run();
    }
    return confirmed;
  }

  /** Whether {@link #confirm()} would confirm about this time. */
  public synchronized boolean agreesWith(long millis) {
    check();
    return Math.abs(elapsedMillis + sourceOffset - millis) <= CONFIRMATION_SKEW_MILLIS_MAX;
  }

  /** Checks the clocks now. Call it every second, so that an idle node notices steps in time. */
  public synchronized ClockState state() {
    long ahead = -check().wallCorrection;
    if (lacksMajority) {
      return elapsedMillis < STARTING_MILLIS
          ? new ClockState(ahead, Pause.NONE, 0, 0)
          : new ClockState(ahead, Pause.NO_MAJORITY, 0, waitMillis - elapsedMillis);
    }
    if (isHeld()) {
      return new ClockState(ahead, Pause.HELD, sourceOffset - trustedOffset, 0);
    }
    long step = sourceOffset - deletion.offset();
    return step <= 0
        ? new ClockState(ahead, Pause.NONE, 0, 0)
        : new ClockState(
            ahead,
            isRestartGap ? Pause.RESTART : Pause.STEP,
            step,
            deletion.remaining(elapsedMillis));
  }

  private synchronized View check() {
    long now = sample();
    long monotonicMillis = (sampledNanos - startNanos) / NANOS_PER_MILLI;
    long step = now - monotonicMillis - suspendedMillis - machineOffset;
    if (Math.abs(step) > StepFilter.TOLERANCE) {
      suspendedMillis += Math.clamp(readSuspension(), 0, Math.max(0, step));
    }
    if (sourceOffset <= deletion.offset()) {
      long decay = DECAY_FACTOR * Math.max(0, monotonicMillis + suspendedMillis - elapsedMillis);
      trustedOffset = Math.min(trustedOffset + decay, deletion.offset());
    }
    elapsedMillis = monotonicMillis + suspendedMillis;
    machineOffset = now - elapsedMillis;
    PeerClocks.Votes votes = peers.at(sampledNanos);
    if (votes.peers() == 0) {
      followMachine();
    } else {
      followMajority(new Majority(now, votes));
    }
    if (isHeld()) {
      deletion.hold(sourceOffset, elapsedMillis);
    } else {
      deletion.observe(sourceOffset, elapsedMillis);
    }
    trustedOffset = Math.min(trustedOffset, deletion.offset());
    if (votes.peers() > 0 && isAnchored) {
      // A backward step waits: whatever it dated would expire early after a correction.
      timestamps.follow(Math.max(sourceOffset, deletion.offset()));
    }
    isRestartGap &= deletion.offset() < sourceOffset;
    lacksMajority = votes.peers() > 0 && !isAnchored && elapsedMillis < waitMillis;
    long expiryOffset = Math.min(sourceOffset, Math.min(timestamps.offset(), deletion.offset()));
    if (lacksMajority) {
      expiryOffset = 0; // It is 1970, so nothing has expired.
    }
    view = new View(now, timestamps.offset() - machineOffset, expiryOffset - machineOffset);
    return view;
  }

  private boolean isHeld() {
    return sourceOffset - trustedOffset >= HELD_STEP_MILLIS;
  }

  private void followMachine() {
    sourceOffset = machineOffset;
    long trusted = deletion.offset();
    // Timestamps may have followed a wrong clock already, and need not wait for its correction.
    if (Math.abs(machineOffset - trusted) < Math.abs(timestamps.offset() - trusted) / 2) {
      timestamps.follow(machineOffset);
    } else {
      timestamps.observe(machineOffset, elapsedMillis);
    }
    isAnchored |= elapsedMillis >= ALONE_MILLIS;
  }

  private void followMajority(Majority majority) {
    long followed = Math.min(sourceOffset, timestamps.offset());
    boolean isNear = Math.abs(machineOffset - followed) <= StepFilter.TOLERANCE;
    long current = elapsedMillis + (isNear ? machineOffset : followed);
    long time = isAnchored ? majority.correct(current) : majority.estimate(current);
    sourceOffset = time - elapsedMillis;
    timestamps.follow(sourceOffset);
    if (!isAnchored && majority.isDecisive()) {
      isAnchored = true;
      if (!hasHistory) {
        trustedOffset = sourceOffset;
      }
      if (!isHeld()) {
        deletion.follow(sourceOffset);
      }
    }
  }

  /** Reads both clocks; again if the thread stalled in between, which would look like a step. */
  private long sample() {
    long now;
    int attempts = 0;
    do {
      sampledNanos = machine.monotonicNanos();
      now = machine.wallMillis();
    } while (machine.monotonicNanos() - sampledNanos > SAMPLE_NANOS_MAX
        && ++attempts < SAMPLE_ATTEMPTS);
    return now;
  }

  /** How long the machine was suspended since the previous call; 0 if unknown. */
  private long readSuspension() {
    OptionalLong before = uptimeOffset;
    OptionalLong millis = uptime.millis();
    long monotonicMillis = (machine.monotonicNanos() - startNanos) / NANOS_PER_MILLI;
    uptimeOffset =
        millis.isEmpty() ? millis : OptionalLong.of(millis.getAsLong() - monotonicMillis);
    return before.isEmpty() || millis.isEmpty() ? 0 : uptimeOffset.getAsLong() - before.getAsLong();
  }

  /** When the machine booted, by the clock with this offset; 0 if unknown. */
  private long boot(long offset) {
    return uptimeOffset.isEmpty() ? 0 : offset + suspendedMillis - uptimeOffset.getAsLong();
  }
}
