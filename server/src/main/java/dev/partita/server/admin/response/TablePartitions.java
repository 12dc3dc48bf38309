package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code GET /_partita/cluster/partitions}. */
public record TablePartitions(String tableName, List<Partition> partitions) implements JsonRecord {
  /** The sizes are null if its group does not respond. */
  public record Partition(
      long partition,
      @Nullable String indexName,
      long group,
      String firstHash,
      @Nullable Long items,
      @Nullable Long itemBytes) {}
}
