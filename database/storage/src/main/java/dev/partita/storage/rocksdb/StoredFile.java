package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;

/**
 * A data file of a store.
 *
 * @param number from its name; newer files have higher numbers
 * @param family the id of the column family
 * @param firstKey its lowest key; empty if unknown
 * @param lastKey its highest key; empty if unknown
 * @param lastSequence the highest sequence number of its entries, or more
 */
record StoredFile(long number, int family, Bytes firstKey, Bytes lastKey, long lastSequence) {
  StoredFile ofFamily(int id) {
    return new StoredFile(number, id, firstKey, lastKey, lastSequence);
  }

  String name() {
    return "%06d.sst".formatted(number);
  }
}
