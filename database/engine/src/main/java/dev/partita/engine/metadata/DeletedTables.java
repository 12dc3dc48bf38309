package dev.partita.engine.metadata;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The deleted tables of a catalog. Only the catalog changes it; any thread may read it. */
public final class DeletedTables {

  private final NavigableMap<String, List<DeletedTable>> byName = new ConcurrentSkipListMap<>();
  private final Map<Integer, DeletedTable> byId = new ConcurrentHashMap<>();

  private final AtomicLong heapBytes = new AtomicLong();

  DeletedTables() {}

  /** Those that had this name, oldest first. */
  public List<DeletedTable> named(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /** The first name after {@code name} that a deleted table had; null if there is none. */
  public @Nullable String nameAfter(String name) {
    return byName.higherKey(name);
  }

  /** The one with this table id; null if there is none. */
  public @Nullable DeletedTable find(int tableId) {
    return byId.get(tableId);
  }

  /** All of them, in no order; a live view. */
  public Collection<DeletedTable> all() {
    return Collections.unmodifiableCollection(byId.values());
  }

  /** The sum of their {@link TableFootprint}s. */
  public long heapBytes() {
    return heapBytes.get();
  }

  private static long bytes(@Nullable DeletedTable deleted) {
    return deleted == null ? 0 : TableFootprint.bytes(deleted);
  }

  void put(DeletedTable deleted) {
    List<DeletedTable> named = others(deleted);
    named.add(deleted);
    named.sort(Comparator.comparingInt(each -> each.table().tableId()));
    byName.put(deleted.table().name(), List.copyOf(named));
    DeletedTable before = byId.put(deleted.table().tableId(), deleted);
    heapBytes.addAndGet(bytes(deleted) - bytes(before));
  }

  void remove(DeletedTable deleted) {
    List<DeletedTable> others = others(deleted);
    if (others.isEmpty()) {
      byName.remove(deleted.table().name());
    } else {
      byName.put(deleted.table().name(), List.copyOf(others));
    }
    DeletedTable removed = byId.remove(deleted.table().tableId());
    heapBytes.addAndGet(-bytes(removed));
  }

  private List<DeletedTable> others(DeletedTable deleted) {
    List<DeletedTable> others = new ArrayList<>(named(deleted.table().name()));
    others.removeIf(each -> each.table().tableId() == deleted.table().tableId());
    return others;
  }
}
