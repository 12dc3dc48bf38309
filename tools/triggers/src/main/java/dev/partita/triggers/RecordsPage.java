package dev.partita.triggers;

import java.util.List;
import java.util.Optional;

/**
 * The response to a GetRecords.
 *
 * @param records in order; may be empty
 * @param nextIterator empty at the end of a closed shard
 */
record RecordsPage(List<StreamRecord> records, Optional<String> nextIterator) {
  static final RecordsPage END = new RecordsPage(List.of(), Optional.empty());
}
