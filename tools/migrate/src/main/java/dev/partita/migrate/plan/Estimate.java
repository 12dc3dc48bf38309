package dev.partita.migrate.plan;

import dev.partita.base.ListPrices;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.state.Selection;
import java.time.Duration;

/**
 * The duration and the cost of copying one table, from its approximate size.
 *
 * @param readBudget in units per second
 * @param bytes that the copy reads
 */
record Estimate(TablePlan plan, double readBudget, double items, double bytes) {
  private static final double READ_UNIT = ListPrices.MILLION_READ_UNITS / 1e6;
  private static final double WRITE_UNIT = ListPrices.MILLION_WRITE_UNITS / 1e6;
  private static final double STREAM_REQUEST = ListPrices.MILLION_STREAM_REQUESTS / 1e6;
  private static final double TRANSFER_BYTE = ListPrices.GIGABYTE_TRANSFERRED / 1e9;
  private static final double EXPORT_BYTE = ListPrices.GIGABYTE_EXPORTED / 1e9;
  private static final double POLLS_PER_DAY = 4 * 86_400;

  static Estimate of(TablePlan plan, Request request) {
    double share = (double) request.selection().sample() / (double) Selection.WHOLE;
    TableShape table = plan.source();
    return new Estimate(
        plan,
        request.pace().readBudget(table.readCapacity()),
        share * (double) table.items(),
        share * (double) table.bytes());
  }

  double readUnits() {
    return Math.ceil(bytes / 4_096);
  }

  /** The table's units, if all items have the average size. */
  double writeUnits() {
    return items == 0 ? 0 : items * Math.ceil(bytes / items / 1_024);
  }

  Duration reading() {
    return Duration.ofSeconds(Math.max(1, (long) Math.ceil(readUnits() / readBudget)));
  }

  /** At the write capacity that the target inherits; zero for an on-demand table. */
  Duration writing() {
    double capacity = plan.source().provisioned("Write");
    return Duration.ofSeconds(capacity == 0 ? 0 : (long) Math.ceil(writeUnits() / capacity));
  }

  /** A provisioned table serves the scan from capacity that is paid for. */
  double scanDollars() {
    return (plan.source().provisioned("Read") > 0 ? 0 : readUnits() * READ_UNIT)
        + bytes * TRANSFER_BYTE;
  }

  /** As if the files were not compressed. */
  double exportDollars() {
    return bytes * (EXPORT_BYTE + TRANSFER_BYTE);
  }

  double streamDollarsPerDay() {
    return (double) Math.max(1, plan.shards()) * POLLS_PER_DAY * STREAM_REQUEST;
  }

  /** As if every index had every attribute. */
  double writeDollars() {
    return writeUnits() * (1 + plan.source().indexes().size()) * WRITE_UNIT;
  }
}
