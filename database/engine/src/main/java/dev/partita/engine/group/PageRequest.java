package dev.partita.engine.group;

import dev.partita.model.expression.Condition;
import dev.partita.model.expression.Projection;
import dev.partita.storage.Direction;
import dev.partita.storage.format.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for that part of a page of Query or Scan which lies in one partition. Plain data, evaluated
 * where the partition is.
 *
 * @param range the keys to be read, all of the partition
 * @param localIndex the number of the local index whose rows are read; {@link #ITEMS} for none
 * @param fetchesItems whether the filter sees, and the page has, the item of each row
 * @param filter null for none
 * @param projection what is returned of items; null if they are only counted
 * @param startKey the names of the attributes of {@link PagePart#lastKey}
 * @param consistent whether the present state must be read
 * @param charge what the partition is charged
 */
public record PageRequest(
    PartitionId partition,
    KeyRange range,
    Direction direction,
    int localIndex,
    boolean fetchesItems,
    @Nullable Condition filter,
    @Nullable Projection projection,
    List<String> startKey,
    Bounds bounds,
    boolean consistent,
    Charge charge) {
  /** Items are read, not rows of a local index. */
  public static final int ITEMS = 0;

  /** How a part is admitted and paid. */
  public enum Charge {
    /** The first part of a page: the partition must have throughput. */
    BEGINS,

    /** The page has begun, and is read to its end: what it costs too much is repaid. */
    CONTINUES,

    /** No client asked for this. */
    FREE
  }

  /**
   * Where the page ends. Each is what the parts before have left.
   *
   * @param items so many items are read, at least 1, before the filter
   * @param bytes the page ends with the item with which those read come to more
   * @param fetchedBytes the same of the items fetched for rows
   * @param filterBytes the same of what the filter looks through
   */
  public record Bounds(int items, long bytes, long fetchedBytes, long filterBytes) {}
}
