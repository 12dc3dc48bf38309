package dev.partita.migrate.item;

import dev.partita.client.bulk.ItemWrite;

/** A put of an item, or a delete of a key, in the API's JSON. */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record Change(byte[] item, boolean isDeleted) implements ItemWrite {
  /** A put. */
  public static Change put(byte[] item) {
    return new Change(item, /* isDeleted= */ false);
  }

  /** A delete. */
  public static Change delete(byte[] key) {
    return new Change(key, /* isDeleted= */ true);
  }
}
