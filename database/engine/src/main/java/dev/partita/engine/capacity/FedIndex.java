package dev.partita.engine.capacity;

import dev.partita.model.Item;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A global index as the writes of its table see it: they wait when it lacks write units. */
public interface FedIndex {

  /** The name of the index. */
  String name();

  /** Its own throughput. */
  ResourceMeter meter();

  /**
   * The partitions of the index that a change of an item writes to; none if it stays as it is.
   *
   * @param itemKey the storage key of the item
   */
  List<PartitionMeter> touched(byte[] itemKey, @Nullable Item before, @Nullable Item after);
}
