package dev.partita.engine.operation.read;

import dev.partita.engine.group.PagePart;
import dev.partita.engine.group.PageRequest;
import dev.partita.engine.group.PageRequest.Charge;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.operation.ConsumedCapacities.Usage;
import dev.partita.engine.router.ReadSteps;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.Projection;
import dev.partita.storage.Direction;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads one page of a Query or a Scan. */
public final class PageReader {
  private final RequestRouter router;

  public PageReader(RequestRouter router) {
    this.router = router;
  }

  /**
   * What to read.
   *
   * @param range the keys still to be read
   * @param filter null for none
   * @param fetchesItems whether the item of each row of an index is read from the table; the filter
   *     then sees the item
   * @param isFree whether nobody is charged
   */
  public record Plan(
      ReadSource source,
      KeyRange range,
      Direction direction,
      @Nullable Condition filter,
      Projection projection,
      boolean countOnly,
      boolean fetchesItems,
      boolean consistent,
      boolean isFree) {

    /** A plan for a client, who pays for it. */
    public Plan(
        ReadSource source,
        KeyRange range,
        Direction direction,
        @Nullable Condition filter,
        Projection projection,
        boolean countOnly,
        boolean fetchesItems,
        boolean consistent) {
      this(
          source,
          range,
          direction,
          filter,
          projection,
          countOnly,
          fetchesItems,
          consistent,
          /* isFree= */ false);
    }

    private PageRequest request(
        PartitionId partition, KeyRange part, List<String> startKey, PageLimit limit) {
      return new PageRequest(
          partition,
          part,
          direction,
          source.localIndex(),
          fetchesItems,
          filter,
          countOnly ? null : projection,
          startKey,
          limit.bounds(),
          consistent,
          isFree ? Charge.FREE : limit.hasBegun() ? Charge.CONTINUES : Charge.BEGINS);
    }

    private Plan counting() {
      return new Plan(source, range, direction, null, projection, true, false, consistent, true);
    }
  }

  /**
   * A page, or the part of it that lies in one range.
   *
   * @param items null for a count
   * @param scannedCount items read before the filter, over all of the page
   * @param capacityUnits units read of the source, before the filter: each partition visited counts
   *     at least one unit, or half of one
   * @param fetchUnits units read of the table for rows of an index, each item rounded up alone
   * @param lastEvaluatedKey null at the end of the range
   */
  public record Page(
      @Nullable List<Item> items,
      int count,
      int scannedCount,
      double capacityUnits,
      double fetchUnits,
      @Nullable Item lastEvaluatedKey) {}

  /**
   * Reads a page. Call it on the read pool.
   *
   * @param limit where the page ends; a page of several ranges has one limit for all of them
   */
  public CompletableFuture<Page> read(Plan plan, PageLimit limit, ReadSteps steps) {
    PartitionWalk walk = new PartitionWalk(plan, limit);
    return steps.each(walk::next).thenApply(_ -> walk.page());
  }

  /** Whether there is nothing to read. Call it on the read pool, too. */
  public CompletableFuture<Boolean> isEmpty(Plan plan, ReadSteps steps) {
    PageLimit one = new PageLimit(1);
    return read(plan.counting(), one, steps).thenApply(_ -> one.scannedCount() == 0);
  }

  /** Reads a page partition by partition. */
  private final class PartitionWalk {
    private final Plan plan;
    private final PageLimit limit;
    private final PartitionMap map;
    private final List<String> startKey;
    private final List<Item> items = new ArrayList<>();
    private int place;

    /** How many partitions the range can still touch. */
    private int left;

    private int count;
    private double capacityUnits;
    private double fetchUnits;
    private @Nullable Item lastKey;

    PartitionWalk(Plan plan, PageLimit limit) {
      this.plan = plan;
      this.limit = limit;
      this.map = plan.source.partitions(router.latest(plan.source.table()));
      this.startKey = List.copyOf(plan.source.startKeyAttributes());
      if (!plan.range.isEmpty()) {
        int first = map.firstIndexOf(plan.range);
        int last = map.lastIndexOf(plan.range);
        this.left = last - first + 1;
        this.place = plan.direction == Direction.FORWARD ? first : last;
      }
    }

    /** Reads the next part; null at the end of the page. */
    @Nullable CompletableFuture<?> next() {
      while (lastKey == null && left > 0) {
        PartitionPlacement placement = map.partitions().get(place);
        KeyRange part = map.range(place).intersection(plan.range);
        place += plan.direction == Direction.FORWARD ? 1 : -1;
        left--;
        if (!part.isEmpty()) {
          return router
              .read(
                  plan.source.table(),
                  placement.group(),
                  plan.request(placement.partition(), part, startKey, limit),
                  plan.source.isTableState())
              .thenAccept(this::take);
        }
      }
      return null;
    }

    private void take(PagePart part) {
      limit.add(part);
      items.addAll(part.items());
      count += part.count();
      capacityUnits += CapacityUnits.read(part.scannedBytes(), plan.consistent);
      fetchUnits += part.fetchUnits();
      lastKey = part.lastKey();
    }

    Page page() {
      return new Page(
          plan.countOnly ? null : items,
          count,
          limit.scannedCount(),
          capacityUnits == 0 ? CapacityUnits.read(0, plan.consistent) : capacityUnits,
          fetchUnits,
          lastKey);
    }
  }

  /** What reading a page of {@code source} used. */
  public static Usage usage(ReadSource source, Page page) {
    Index index = source.index();
    if (index == null) {
      return Usage.ofTable(page.fetchUnits() + page.capacityUnits());
    }
    Usage usage = Usage.ofTable(page.fetchUnits());
    usage.add(index, page.capacityUnits());
    return usage;
  }
}
