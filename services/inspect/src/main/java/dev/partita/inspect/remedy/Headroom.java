package dev.partita.inspect.remedy;

import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;

/**
 * How many more global indexes and projected attributes a table may have; negative beyond a limit.
 * Source: DynamoDB's quotas for secondary indexes.
 */
public record Headroom(long indexes, long attributes) {
  /** The global indexes of a table. */
  public static final int INDEXES_MAX = 20;

  /** The NonKeyAttributes of all indexes of a table. The projection ALL has none. */
  public static final int ATTRIBUTES_MAX = 100;

  /** Beside the indexes that the table has. */
  public static Headroom of(TableUse table) {
    Headroom room = new Headroom(INDEXES_MAX, ATTRIBUTES_MAX - table.vectorAttributes());
    for (ResourceUse index : table.indexes()) {
      room = room.with(Target.of(index));
    }
    return room;
  }

  /** After an index is added. */
  public Headroom with(Target index) {
    return changed(index, -1);
  }

  /** After an index is deleted. */
  public Headroom without(Target index) {
    return changed(index, 1);
  }

  private Headroom changed(Target index, long sign) {
    return new Headroom(
        indexes + (index.kind() == Target.Kind.LOCAL ? 0 : sign),
        attributes + sign * index.projection().nonKeyAttributes().size());
  }

  /** Whether DynamoDB would refuse these indexes. */
  public boolean isExceeded() {
    return indexes < 0 || attributes < 0;
  }
}
