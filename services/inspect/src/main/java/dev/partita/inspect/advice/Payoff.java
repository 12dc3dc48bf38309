package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.WriteMix;
import dev.partita.inspect.trial.Verdict;
import dev.partita.model.KeyAttribute;
import dev.partita.model.api.ProjectionType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Weighs what a change saves on the reads of one or more patterns against what it adds to the
 * writes of their table, and advises against it if it raises the bill.
 */
final class Payoff {
  /** With fewer reads and writes, their ratio is an accident. */
  private static final int REQUESTS_MIN = 100;

  private static final double READ_UNITS_MIN = 0.5;

  private final TableUse table;
  private final @Nullable Target index;
  private final List<Reader> readers = new ArrayList<>();

  // Until there is a trial, these are estimates.
  private double itemUnits;
  private double rowUnits;
  private long bytes;

  /** {@code dollars} is the saving of a month at one request a second. */
  private record Reader(Finding finding, long requests, double dollars, boolean isTried) {}

  /**
   * A change that writes a row for a share of the items.
   *
   * @param index null unless it is a new index with known keys
   */
  Payoff(TableUse table, @Nullable Target index, double share) {
    this.table = table;
    this.index = index;
    boolean hasWholeItems = index != null && index.projection().type() == ProjectionType.ALL;
    double units = table.own().writeHalfUnits() / 2.0 / Math.max(1, table.own().writes());
    this.rowUnits = hasWholeItems ? Math.max(1, units) : 1;
    this.itemUnits = share * rowUnits;
  }

  /** Without a trial, the change is assumed to read only the items that the pattern returns. */
  void add(Finding finding, AccessPattern pattern, Verdict.@Nullable Passed trial) {
    double dollars = Prices.of(pattern);
    double after = Math.max(dollars * pattern.returnedShare(), Prices.onDemand(READ_UNITS_MIN, 0));
    if (trial != null) {
      after = dollars * trial.unitsAfter() / trial.unitsBefore();
      itemUnits = trial.addedWriteUnits();
      rowUnits = trial.rowWriteUnits();
      bytes = trial.addedBytes();
    }
    readers.add(new Reader(finding, pattern.count(Count.EXECUTED), dollars - after, trial != null));
  }

  /** The updates that move a row: they delete it, and write it under another key. */
  private long moves() {
    return index == null
        ? 0
        : table
            .writeMix()
            .updatesOf(index.key().attributes().stream().map(KeyAttribute::name).toList());
  }

  /** The mean units that it adds to a recorded write, or else to a new item. */
  private double writeUnits() {
    WriteMix mix = table.writeMix();
    long writes = table.laterWrites();
    if (index == null || mix.updates() == 0) {
      return itemUnits;
    }
    long others = mix.updates() - moves();
    long rewrites =
        index.projection().type() == ProjectionType.ALL
            ? others
            : Math.min(others, mix.updatesOf(index.projection().nonKeyAttributes()));
    double recorded =
        (2 * rowUnits * moves() + itemUnits * (writes - mix.updates() + rewrites)) / writes;
    // A few updates do not show that new items are rare.
    return isMeasured() ? recorded : Math.max(itemUnits, recorded);
  }

  private boolean isMeasured() {
    long reads = readers.stream().mapToLong(Reader::requests).sum();
    return !table.isOfSuite() && reads + table.laterWrites() >= REQUESTS_MIN;
  }

  private double readsPerWrite(Reader reader) {
    return isMeasured() ? (double) reader.requests / Math.max(1, table.laterWrites()) : 1;
  }

  /** Divides the cost among the findings in proportion to their savings, so that these add up. */
  void decide(double rate) {
    List<Reader> gainers = readers.stream().filter(reader -> reader.dollars > 0).toList();
    double reads = gainers.stream().mapToDouble(this::readsPerWrite).sum();
    double saved = gainers.stream().mapToDouble(each -> readsPerWrite(each) * each.dollars).sum();
    double cost = Prices.onDemand(0, writeUnits());
    for (Reader reader : readers) {
      boolean gains = reader.dollars > 0;
      double share = gains ? readsPerWrite(reader) * reader.dollars / saved : 1;
      double perRequest = reader.dollars - share * cost / readsPerWrite(reader);
      double storage = share * Prices.storage(bytes);
      Finding finding = reader.finding;
      if (reader.isTried) {
        finding.saves(perRequest, -storage);
      }
      String reason = "At this size, the alternative saves no read units.";
      if (gains && cost > 0) {
        double breakEven = reads * cost / saved;
        finding.breakEven = rounded(breakEven, RoundingMode.UP).doubleValue();
        reason = explanation(breakEven, reads, gainers.size(), reader.isTried);
      }
      if (perRequest * rate < storage) {
        finding.adviseAgainst(
            reason
                + (perRequest > 0 ? " At this rate, its storage costs more than it saves." : ""));
      } else if (cost > 0) {
        finding.addToChange(reason);
      }
    }
  }

  private String explanation(double breakEven, double reads, int patterns, boolean isTried) {
    return text(
            "At this size, %s pays from %s%s%s; %s %s.",
            index == null ? "the change" : "a new index",
            isTried ? "" : "about ",
            ratio(breakEven, /* isThreshold= */ true),
            patterns == 1 ? "" : ", counting the " + patterns + " patterns that it serves",
            isMeasured() ? "the recorded traffic has" : "the estimate assumes",
            ratio(reads, /* isThreshold= */ false))
        + (moves() == 0
            ? ""
            : text(
                " %s set its key, which costs %,.1f more write units each time.",
                Findings.counted(moves(), "recorded update"), 2 * rowUnits));
  }

  /** A threshold is rounded to the side on which the change pays. */
  private static String ratio(double readsPerWrite, boolean isThreshold) {
    boolean isRare = readsPerWrite < 1;
    RoundingMode safe = isRare ? RoundingMode.DOWN : RoundingMode.UP;
    String number =
        rounded(
                isRare ? 1 / readsPerWrite : readsPerWrite,
                isThreshold ? safe : RoundingMode.HALF_UP)
            .toPlainString();
    if (number.equals("1")) {
      return "1 read per write";
    }
    return isRare ? "1 read per " + number + " writes" : number + " reads per write";
  }

  /** To two digits, after the error of floating point is removed. */
  private static BigDecimal rounded(double value, RoundingMode mode) {
    return new BigDecimal(value, MathContext.DECIMAL32)
        .round(new MathContext(2, mode))
        .stripTrailingZeros();
  }
}
