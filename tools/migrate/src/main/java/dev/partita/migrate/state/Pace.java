package dev.partita.migrate.state;

import dev.partita.json.JsonRecord;

/**
 * How fast a migration works. Each number is 0 if it is not set.
 *
 * @param parallel concurrent requests of each kind
 * @param readPercent the share of a table's read capacity
 * @param readUnits per second and table, instead of a share
 */
public record Pace(long parallel, long readPercent, long readUnits) implements JsonRecord {
  /** The defaults. */
  public static final Pace DEFAULT = new Pace(16, 25, 0);

  /** These settings, and the others where none is given. */
  public Pace orElse(Pace other) {
    Pace reads = readPercent == 0 && readUnits == 0 ? other : this;
    return new Pace(parallel == 0 ? other.parallel : parallel, reads.readPercent, reads.readUnits);
  }

  /** The read units per second that may be used of a table with this capacity. */
  public double readBudget(double capacity) {
    return readUnits > 0 ? (double) readUnits : capacity * (double) readPercent / 100;
  }
}
