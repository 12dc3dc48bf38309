package dev.partita.base.time;

/**
 * Follows a clock, but a step of it only after the step has lasted as long as it is large, or a
 * maximum time. A clock is represented by its offset from elapsed time; all values are
 * milliseconds.
 */
final class StepFilter {
  /** Smaller changes are drift or measurement error. */
  static final long TOLERANCE = 250;

  /** A correction of less than this fraction of a pending step does not restart its wait. */
  private static final long CORRECTION_DIVISOR = 100;

  private final long waitMax;
  private long offset;
  private boolean isWaiting;
  private long pending;
  private long pendingSince;

  StepFilter(long offset, long waitMax) {
    this.offset = offset;
    this.waitMax = waitMax;
  }

  /** The offset that is followed. */
  long offset() {
    return offset;
  }

  /** Takes a reading of the clock. */
  void observe(long reading, long elapsed) {
    hold(reading, elapsed);
    if (Math.abs(reading - offset) <= TOLERANCE || remaining(elapsed) == 0) {
      follow(reading);
    }
  }

  /** Takes a reading that must not be followed, however long it has lasted. */
  void hold(long reading, long elapsed) {
    long correctionMax = TOLERANCE + Math.abs(pending - offset) / CORRECTION_DIVISOR;
    if (!isWaiting || Math.abs(reading - pending) > correctionMax) {
      await(reading, elapsed);
    }
  }

  /** Waits for a step that was first seen at {@code since}. */
  void await(long reading, long since) {
    isWaiting = true;
    pending = reading;
    pendingSince = since;
  }

  /** Follows a reading without waiting. */
  void follow(long reading) {
    offset = reading;
    isWaiting = false;
  }

  /** How long the pending step has lasted; 0 if there is none. */
  long waited(long elapsed) {
    return isWaiting ? elapsed - pendingSince : 0;
  }

  /** How much longer the pending step must last; 0 if there is none. */
  long remaining(long elapsed) {
    long wait = Math.min(Math.abs(pending - offset), waitMax);
    return isWaiting ? Math.max(0, wait - waited(elapsed)) : 0;
  }
}
