package dev.partita.monitoring.history;

import java.time.Duration;

/**
 * How finely values are kept, and for how long.
 *
 * <p>Source: AWS, "GetMetricStatistics" in the API reference of Amazon CloudWatch.
 */
enum Resolution {
  MINUTES("m1/", Duration.ofMinutes(1), Duration.ofDays(15)),
  FIVE_MINUTES("m5/", Duration.ofMinutes(5), Duration.ofDays(63)),
  HOURS("h1/", Duration.ofHours(1), Duration.ofDays(455));

  private final String prefix;
  private final long periodSeconds;
  private final long keptSeconds;

  Resolution(String prefix, Duration period, Duration kept) {
    this.prefix = prefix;
    this.periodSeconds = period.toSeconds();
    this.keptSeconds = kept.toSeconds();
  }

  /** The kind of the records of a table. */
  String kind(String table) {
    return prefix + table;
  }

  long periodSeconds() {
    return periodSeconds;
  }

  /**
   * The first start of a period of the next resolution from {@code second} on. A read changes
   * resolution there, because a sum must not overlap the records that it was made of.
   */
  long nextCoarserStart(long second) {
    long period = this == MINUTES ? FIVE_MINUTES.periodSeconds : HOURS.periodSeconds;
    return Math.ceilDiv(second, period) * period;
  }

  long keptSeconds() {
    return keptSeconds;
  }
}
