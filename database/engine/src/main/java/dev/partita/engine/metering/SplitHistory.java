package dev.partita.engine.metering;

import dev.partita.base.Clock;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The latest splits of partitions that this node has seen. Thread-safe. */
public final class SplitHistory {
  private static final int SPLITS_MAX = 1_000;

  private final Clock clock;

  /** How many partitions each table and global index had, by its id in storage keys. */
  private final Map<Integer, Integer> counts = new HashMap<>();

  private final Deque<Split> splits = new ArrayDeque<>();

  /**
   * A table or global index got more partitions.
   *
   * @param tableId names it in storage keys
   * @param wallMillis milliseconds since 1970
   * @param partitions how many it has since then
   */
  public record Split(int tableId, long wallMillis, int partitions) {}

  /** A history that begins now. */
  public SplitHistory(Clock clock) {
    this.clock = clock;
  }

  /** Follows the tables of {@code catalog} from now on. */
  public void follow(TableCatalog catalog) {
    catalog.listen(this::look);
  }

  private synchronized void look(TableDescriptor table) {
    List<PartitionMap> maps = new ArrayList<>(List.of(table.partitionMap()));
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      maps.add(index.partitionMap());
    }
    for (PartitionMap map : maps) {
      int now = map.partitions().size();
      Integer before =
          table.servesItems() ? counts.put(map.tableId(), now) : counts.remove(map.tableId());
      if (table.servesItems() && before != null && now > before) {
        splits.addLast(new Split(map.tableId(), clock.wallMillis(), now));
        if (splits.size() > SPLITS_MAX) {
          splits.removeFirst();
        }
      }
    }
  }

  /** The splits of a table or global index, the latest last. */
  public synchronized List<Split> of(int tableId) {
    return splits.stream().filter(split -> split.tableId == tableId).toList();
  }
}
