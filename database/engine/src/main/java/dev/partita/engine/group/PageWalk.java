package dev.partita.engine.group;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.RowKeys;
import dev.partita.model.AttributeValue;
import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.model.expression.EvaluationCost;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads one {@link PagePart}. */
final class PageWalk {
  private final PageRequest request;
  private final ItemReader state;

  /** Of the local index that is read. */
  private final @Nullable IndexDefinition index;

  private final EvaluationCost filterCost = new EvaluationCost();
  private final List<Item> items = new ArrayList<>();
  private int count;
  private int scannedCount;
  private long scannedBytes;
  private long fetchedBytes;
  private double fetchUnits;

  /**
   * A walk through {@code state}.
   *
   * @param descriptor of the partition
   */
  PageWalk(PageRequest request, ItemReader state, PartitionDescriptor descriptor) {
    this.request = request;
    this.state = state;
    this.index = request.localIndex() == PageRequest.ITEMS ? null : index(request, descriptor);
  }

  private static IndexDefinition index(PageRequest request, PartitionDescriptor descriptor) {
    for (IndexDefinition index : descriptor.schema().localIndexes()) {
      if (index.number() == request.localIndex()) {
        return index;
      }
    }
    throw new WrongPartitionException();
  }

  /** Where whoever reads finds out whether the state is good enough, once it cannot change. */
  interface Opened {
    void check();
  }

  PagePart read(Opened opened) {
    CachedPage page = state.cachedPage(request);
    List<StoredItem> cached = page == null ? null : page.load();
    if (cached != null) {
      opened.check();
      return replay(cached);
    }
    PagePart part = walk(opened, page == null ? _ -> {} : page::add);
    // The other bounds are not part of the cache key.
    if (page != null && (part.lastKey() == null || scannedCount == request.bounds().items())) {
      page.save();
    }
    return part;
  }

  private PagePart replay(List<StoredItem> rows) {
    for (StoredItem row : rows) {
      take(row, row);
      if (isFull()) {
        return part(startKey(row.item()));
      }
    }
    return part(null);
  }

  private PagePart walk(Opened opened, Consumer<StoredItem> scanned) {
    try (ItemCursor cursor =
        index == null
            ? state.cursor(request.range(), request.direction())
            : state.localIndexCursor(request.range(), request.direction())) {
      opened.check();
      for (StoredItem next = next(cursor); next != null; next = next(cursor)) {
        scanned.accept(next);
        take(
            next,
            index != null && request.fetchesItems() ? fetch(index, next, cursor.key()) : next);
        if (isFull()) {
          return part(startKey(next.item()));
        }
      }
      return part(null);
    }
  }

  /** Rows of several local indexes of an item collection lie side by side. */
  private @Nullable StoredItem next(ItemCursor cursor) {
    StoredItem row = cursor.next();
    while (row != null && index != null && !isOfIndex(cursor.key())) {
      row = cursor.next();
    }
    return row;
  }

  private boolean isOfIndex(byte[] rowKey) {
    return rowKey[ItemKeyFormat.sortKeyOffset(rowKey)] == request.localIndex();
  }

  private void take(StoredItem found, StoredItem read) {
    scannedCount++;
    scannedBytes += found.size();
    if (request.filter() == null || request.filter().matches(read.item(), filterCost)) {
      count++;
      if (request.projection() != null) {
        items.add(request.projection().project(read.item()));
      }
    }
  }

  /** The index is consistent with the items, so the item is there. */
  private StoredItem fetch(IndexDefinition ofRow, StoredItem row, byte[] rowKey) {
    StoredItem item = state.read(RowKeys.itemKeyOfLocal(ofRow, rowKey));
    StoredItem fetched = item == null ? row : item;
    fetchedBytes += fetched.size();
    fetchUnits += CapacityUnits.read(fetched.size(), request.consistent());
    return fetched;
  }

  private boolean isFull() {
    PageRequest.Bounds bounds = request.bounds();
    return scannedCount >= bounds.items()
        || scannedBytes > bounds.bytes()
        || fetchedBytes > bounds.fetchedBytes()
        || filterCost.bytes() > bounds.filterBytes();
  }

  private Item startKey(Item row) {
    Map<String, AttributeValue> key = new LinkedHashMap<>();
    for (String name : request.startKey()) {
      AttributeValue value = row.get(name);
      if (value != null) {
        key.put(name, value);
      }
    }
    return Item.of(key);
  }

  private PagePart part(@Nullable Item lastKey) {
    return new PagePart(
        items,
        count,
        scannedCount,
        scannedBytes,
        fetchedBytes,
        fetchUnits,
        filterCost.bytes(),
        lastKey);
  }
}
