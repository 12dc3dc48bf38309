package dev.partita.engine.group;

import dev.partita.model.Item;
import dev.partita.storage.Direction;
import dev.partita.storage.ResultCache;
import dev.partita.storage.format.ItemKeyFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cache entry of one Query: its rows before the filter and the projection, up to its limit or
 * the end of its range.
 */
final class CachedPage {
  private static final Logger LOGGER = LoggerFactory.getLogger(CachedPage.class);

  /** Larger pages would evict too many others. */
  static final int BYTES_MAX = 32 << 10;

  /** The size by AWS's rules and the length precede each row. */
  private static final int ROW_HEADER_BYTES = 2 * Integer.BYTES;

  private final ResultCache cache;
  private final byte[] key;
  private final long version;
  private final List<StoredItem> added = new ArrayList<>();

  /** Includes the leading checksum. */
  private long addedBytes = Integer.BYTES;

  private CachedPage(ResultCache cache, PageRequest request) {
    this.cache = cache;
    this.key = key(request);
    this.version = cache.version();
  }

  /** Call this before opening the cursor. Null if the request cannot be cached. */
  static @Nullable CachedPage of(@Nullable ResultCache cache, PageRequest request) {
    return cache != null && !request.fetchesItems() && ItemKeyFormat.hasOneHash(request.range())
        ? new CachedPage(cache, request)
        : null;
  }

  private static byte[] key(PageRequest request) {
    byte[] start = request.range().start().array();
    byte[] end = request.range().end().array();
    return ByteBuffer.allocate(start.length + end.length + 3 * Integer.BYTES + 1)
        .put(start)
        .put(end)
        .putInt(start.length)
        .putInt(request.localIndex())
        .putInt(request.bounds().items())
        .put((byte) (request.direction() == Direction.FORWARD ? 0 : 1))
        .array();
  }

  /** The rows in the store's current state; null if they are not cached. */
  @Nullable List<StoredItem> load() {
    ByteBuffer in = cache.get(key);
    if (in == null) {
      return null;
    }
    if (in.getInt() != checksum(in)) {
      LOGGER.warn(
          "A cached page failed its checksum and is read again; check the machine's memory");
      return null;
    }
    List<StoredItem> rows = new ArrayList<>();
    while (in.hasRemaining()) {
      int size = in.getInt();
      // A copy, because a response is charged only for the rows that pass its filter.
      byte[] body = new byte[in.getInt()];
      in.get(body);
      rows.add(new StoredItem(Item.ofEncoded(body, 0, body.length, size), size));
    }
    return rows;
  }

  /** Adds the next row that was read from the store. */
  void add(StoredItem row) {
    addedBytes += ROW_HEADER_BYTES + row.item().retainedBytes();
    if (addedBytes <= BYTES_MAX) {
      added.add(row);
    }
  }

  /**
   * Offers the added rows to the cache. They must be all up to the limit or the end of the range.
   */
  void save() {
    if (addedBytes > BYTES_MAX || !cache.admits(key)) {
      return;
    }
    ByteBuffer out = ByteBuffer.allocate((int) addedBytes).position(Integer.BYTES);
    for (StoredItem row : added) {
      byte[] body = row.item().encoded();
      out.putInt(row.size()).putInt(body.length).put(body);
    }
    int checksum = checksum(out.position(Integer.BYTES));
    cache.put(key, version, out.putInt(0, checksum).rewind());
  }

  private static int checksum(ByteBuffer rows) {
    CRC32C checksum = new CRC32C();
    checksum.update(rows.duplicate());
    return (int) checksum.getValue();
  }
}
