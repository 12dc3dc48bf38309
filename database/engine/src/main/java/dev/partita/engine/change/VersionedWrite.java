package dev.partita.engine.change;

import dev.partita.model.Item;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A put or delete as it travels between the regions of a global table.
 *
 * @param key the storage key without its table id, so it is the same in all regions
 * @param item null for a delete
 */
public record VersionedWrite(byte[] key, Version version, @Nullable Item item) {
  private static final int OVERHEAD_BYTES = 64;

  /** The approximate size in bytes, in memory or encoded. */
  public int bytes() {
    return OVERHEAD_BYTES + key.length + (item == null ? 0 : item.retainedBytes());
  }

  /** Removes the table id from a storage key. */
  public static byte[] portableKey(byte[] storageKey) {
    return Arrays.copyOfRange(storageKey, Integer.BYTES, storageKey.length);
  }

  /** Prefixes a portable key with the id of a local table. */
  public static byte[] storageKey(int tableId, byte[] key) {
    return ByteBuffer.allocate(Integer.BYTES + key.length).putInt(tableId).put(key).array();
  }
}
