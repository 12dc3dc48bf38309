package dev.partita.engine.group;

import org.jspecify.annotations.Nullable;

/**
 * A stored record of a moving partition, or its deletion.
 *
 * @param key without the prefix that depends on the partition's id
 * @param value null for a deletion
 */
public record CopiedRecord(RecordKind kind, byte[] key, byte @Nullable [] value) {
  private static final int OVERHEAD_BYTES = 48;

  /** The approximate size in bytes, in memory or encoded. */
  int bytes() {
    return OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
  }
}
