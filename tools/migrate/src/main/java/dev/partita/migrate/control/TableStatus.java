package dev.partita.migrate.control;

import dev.partita.json.JsonRecord;
import dev.partita.migrate.plan.Figures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one table.
 *
 * @param items copied so far
 * @param expectedItems by the source's approximate count
 * @param secondsLeft of the copy; null if unknown
 * @param lagMillis the age of the oldest change that the target lacks; null if unknown
 * @param spoolLagMillis the age of the oldest change that the spool lacks; null if unknown
 * @param appliedChanges since the process started
 * @param problem why requests are being retried; empty if none is
 * @param note what the copy is waiting for; may be empty
 */
public record TableStatus(
    String source,
    String target,
    boolean isCopied,
    long items,
    long expectedItems,
    long itemsPerSecond,
    @Nullable Long secondsLeft,
    @Nullable Long lagMillis,
    @Nullable Long spoolLagMillis,
    long backlogBytes,
    long appliedChanges,
    String problem,
    String note)
    implements JsonRecord {

  /** The figures that stay true when the process has ended. */
  TableStatus stopped() {
    return new TableStatus(
        source,
        target,
        isCopied,
        items,
        expectedItems,
        0,
        null,
        null,
        null,
        backlogBytes,
        appliedChanges,
        "",
        "");
  }

  /** Whether the spool, or the target after the copy, is further behind than this. */
  boolean lagsMoreThan(Duration limit) {
    Long lag = lagMillis == null ? spoolLagMillis : lagMillis;
    return lag != null && lag > limit.toMillis();
  }

  /** One line. */
  public String text() {
    List<String> parts = new ArrayList<>();
    if (!isCopied) {
      String of = " of about " + Figures.count((double) Math.max(items, expectedItems));
      parts.add(
          "copied " + Figures.count((double) items) + (expectedItems > 0 ? of : "") + " items");
      parts.add(Figures.count((double) itemsPerSecond) + "/s");
      parts.add(
          secondsLeft == null
              ? "time left unknown"
              : Figures.duration(Duration.ofSeconds(secondsLeft)) + " left");
    } else {
      parts.add(
          items > 0
              ? "copy complete with " + Figures.count((double) items) + " items"
              : "nothing to copy");
    }
    if (appliedChanges > 0) {
      parts.add(Figures.count((double) appliedChanges) + " replayed");
    }
    if (backlogBytes > 0) {
      parts.add(Figures.size((double) backlogBytes) + " spooled");
    }
    if (lagMillis != null) {
      parts.add("lag " + Figures.duration(Duration.ofMillis(lagMillis + 500)));
    } else if (spoolLagMillis != null) {
      parts.add("spool lag " + Figures.duration(Duration.ofMillis(spoolLagMillis + 500)));
    }
    return (source.equals(target) ? source : source + " -> " + target)
        + ": "
        + String.join(", ", parts)
        + (note.isEmpty() ? "" : "; " + note)
        + (problem.isEmpty() ? "" : "; retrying " + problem);
  }
}
