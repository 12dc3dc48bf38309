package dev.partita.base;

/** The source of time; tests replace it. */
public interface Clock {

  /** Wall time in milliseconds since 1970-01-01T00:00:00Z. It may jump in either direction. */
  long wallMillis();

  /** Monotonic time in nanoseconds. Only differences between two readings mean anything. */
  long monotonicNanos();

  /** The machine's clock. */
  Clock SYSTEM =
      new Clock() {
        @Override
        public long wallMillis() {
          return System.currentTimeMillis();
        }

        @Override
        public long monotonicNanos() {
          return System.nanoTime();
        }
      };
}
