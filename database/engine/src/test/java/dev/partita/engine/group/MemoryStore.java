package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.storage.CachedRead;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyRangeSize;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.StoreStatistics;
import dev.partita.storage.WriteSet;
import dev.partita.storage.WriteSetVisitor;
import dev.partita.storage.format.KeyRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store in a sorted map. */
public final class MemoryStore implements KeyValueStore, Snapshot {
  private final Map<ColumnFamily, NavigableMap<Bytes, byte[]>> families =
      new EnumMap<>(ColumnFamily.class);
  private final Map<ColumnFamily, Set<Bytes>> damaged = new EnumMap<>(ColumnFamily.class);
  private @Nullable Runnable afterNextCursor;
  private int cursorCount;
  private final Map<ColumnFamily, AtomicLong> scanned = new EnumMap<>(ColumnFamily.class);
  final List<KeyRange> reclaimedItems = new ArrayList<>();
  private boolean closed;

  /** Receives each snapshot. */
  Consumer<MemoryStore> snapshots = _ -> {};

  private volatile Predicate<byte[]> isCached = _ -> true;
  private volatile Consumer<byte[]> readFromDisk = _ -> {};

  final AtomicLong bulkBytes = new AtomicLong();

  private volatile Consumer<Runnable> afterFlush = Runnable::run;

  /** From now on a flush is in progress, and {@code waiting} gets the steps that wait for it. */
  public void simulateFlush(Consumer<Runnable> waiting) {
    afterFlush = waiting;
  }

  @Override
  public void whenReadyForBulk(long bytes, boolean expectsClients, Runnable step) {
    bulkBytes.addAndGet(bytes);
    if (expectsClients) {
      afterFlush.accept(step);
    } else {
      step.run();
    }
  }

  /** From now on, {@link #get} passes items that are not cached to {@code readFromDisk}. */
  public void simulateCache(Predicate<byte[]> isCached, Consumer<byte[]> readFromDisk) {
    this.isCached = isCached;
    this.readFromDisk = readFromDisk;
  }

  /** Runs {@code action} once, when the next cursor has seen what it will see. */
  public synchronized void afterNextCursor(Runnable action) {
    afterNextCursor = action;
  }

  private synchronized NavigableMap<Bytes, byte[]> family(ColumnFamily family) {
    if (closed) {
      throw new StoreClosedException("the store is closed");
    }
    return families.computeIfAbsent(family, _ -> new TreeMap<>());
  }

  /** Changes the store behind the back of its log. */
  public synchronized void apply(WriteSet writeSet) {
    writeSet.forEach(
        new WriteSetVisitor() {
          @Override
          public void put(ColumnFamily family, byte[] key, byte[] value) {
            family(family).put(Bytes.wrap(key), value);
          }

          @Override
          public void delete(ColumnFamily family, byte[] key) {
            family(family).remove(Bytes.wrap(key));
          }

          @Override
          public void deleteRange(ColumnFamily family, byte[] start, byte[] end) {
            family(family).subMap(Bytes.wrap(start), Bytes.wrap(end)).clear();
          }
        });
  }

  /** Makes reads of a key meet a damaged file, or no longer. */
  public synchronized void setDamaged(ColumnFamily family, byte[] key, boolean isDamaged) {
    Set<Bytes> keys = damaged.computeIfAbsent(family, _ -> new HashSet<>());
    if (isDamaged) {
      keys.add(Bytes.wrap(key));
    } else {
      keys.remove(Bytes.wrap(key));
    }
  }

  /** How many keys a family holds. */
  public synchronized int size(ColumnFamily family) {
    return family(family).size();
  }

  @Override
  public synchronized byte @Nullable [] get(ColumnFamily family, byte[] key) {
    if (damaged.getOrDefault(family, Set.of()).contains(Bytes.wrap(key))) {
      throw new DamagedFileException("000007.sst", 0, "planted", null);
    }
    if (family == ColumnFamily.ITEMS && !isCached.test(key)) {
      readFromDisk.accept(key);
    }
    return family(family).get(Bytes.wrap(key));
  }

  @Override
  public CachedRead getCached(ColumnFamily family, byte[] key) {
    if (family == ColumnFamily.ITEMS && !isCached.test(key)) {
      return CachedRead.NOT_CACHED;
    }
    byte[] value = get(family, key);
    return value == null ? CachedRead.ABSENT : new CachedRead.Found(value);
  }

  @Override
  public List<byte @Nullable []> multiGet(ColumnFamily family, List<byte[]> keys) {
    List<byte @Nullable []> values = new ArrayList<>();
    for (byte[] key : keys) {
      values.add(get(family, key));
    }
    return values;
  }

  @Override
  public synchronized Cursor cursor(
      ColumnFamily family, byte[] start, byte[] end, Direction direction) {
    cursorCount++;
    NavigableMap<Bytes, byte[]> range = family(family).tailMap(Bytes.wrap(start), true);
    // An empty end is the end of the family.
    range = new TreeMap<>(end.length == 0 ? range : range.headMap(Bytes.wrap(end), false));
    Runnable action = afterNextCursor;
    if (action != null) {
      afterNextCursor = null;
      action.run();
    }
    return new MapCursor(
        direction == Direction.FORWARD ? range : range.descendingMap(),
        scanned.computeIfAbsent(family, _ -> new AtomicLong()));
  }

  /** How many rows of some families cursors have visited. */
  synchronized long rowsScanned(ColumnFamily... some) {
    return Stream.of(some).map(scanned::get).mapToLong(rows -> rows == null ? 0 : rows.get()).sum();
  }

  /** How many cursors were made so far. */
  public synchronized int cursorCount() {
    return cursorCount;
  }

  @Override
  public synchronized MemoryStore snapshot() {
    family(ColumnFamily.META);
    MemoryStore copy = new MemoryStore();
    snapshots.accept(copy);
    families.forEach((family, content) -> copy.families.put(family, new TreeMap<>(content)));
    return copy;
  }

  private static final class MapCursor implements Cursor {
    private final NavigableMap<Bytes, byte[]> range;
    private final AtomicLong visited;
    private Iterator<Map.Entry<Bytes, byte[]>> rest;
    private Map.@Nullable Entry<Bytes, byte[]> current;

    MapCursor(NavigableMap<Bytes, byte[]> range, AtomicLong visited) {
      this.visited = visited;
      this.range = range;
      this.rest = range.entrySet().iterator();
      next();
    }

    @Override
    public boolean isValid() {
      return current != null;
    }

    @Override
    public void next() {
      current = rest.hasNext() ? rest.next() : null;
      visited.addAndGet(current == null ? 0 : 1);
    }

    private Map.Entry<Bytes, byte[]> current() {
      if (current == null) {
        throw new IllegalStateException("cursor is past its end");
      }
      return current;
    }

    @Override
    public byte[] key() {
      return current().getKey().array();
    }

    @Override
    public byte[] value() {
      return current().getValue();
    }

    @Override
    public void seek(byte[] key) {
      rest = range.tailMap(Bytes.wrap(key), true).entrySet().iterator();
      next();
    }

    @Override
    public void close() {}
  }

  @Override
  public KeyRangeSize approximateSize(ColumnFamily family, byte[] start, byte[] end) {
    long bytes = 0;
    long keys = 0;
    for (Cursor cursor = cursor(family, start, end, Direction.FORWARD);
        cursor.isValid();
        cursor.next()) {
      bytes += cursor.key().length + cursor.value().length;
      keys++;
    }
    return new KeyRangeSize(bytes, keys);
  }

  @Override
  public long liveDataBytes() {
    throw new IllegalStateException("not asked in these tests");
  }

  @Override
  public void flush() {}

  @Override
  public synchronized void reclaim(ColumnFamily family, byte[] start, byte[] end) {
    if (family == ColumnFamily.ITEMS) {
      reclaimedItems.add(KeyRange.of(start, end));
    }
  }

  @Override
  public void checkpoint(Path target) {
    throw new IllegalStateException("not asked in these tests");
  }

  @Override
  public StoreStatistics statistics() {
    throw new IllegalStateException("not asked in these tests");
  }

  @Override
  public synchronized void close() {
    closed = true;
  }
}
