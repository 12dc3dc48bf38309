package dev.partita.vector.graph;

import dev.partita.engine.group.ItemCursor;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.StoredItem;
import dev.partita.storage.Direction;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import dev.partita.vector.lucene.GraphChanges;
import dev.partita.vector.lucene.GraphFiles;
import dev.partita.vector.lucene.GraphView;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes a graph equal to the rows in the store, in short steps. Unchanged rows cost only a read.
 */
final class Reconciliation implements Closeable {

  /** Each look for rows that are gone passes over all rows of the graph, so it takes more. */
  private static final int STEP_DELETIONS = 4_096;

  private final ReplicationGroup group;
  private final GraphFiles files;
  private final GraphView before;
  private final byte[] end;

  /** The key from which rows are still to be read; null after the last. */
  private byte @Nullable [] position;

  Reconciliation(ReplicationGroup group, int indexNumber, GraphFiles files) throws IOException {
    this.group = group;
    this.files = files;
    this.position = ItemKeyFormat.hashBoundary(indexNumber, 0);
    this.end = ItemKeyFormat.tableEnd(indexNumber);
    files.publish();
    this.before = files.view();
    before.beginComparison();
  }

  /** Takes a step; false if none was left. */
  boolean step() throws IOException {
    GraphChanges changes = files.changes();
    if (position != null) {
      position = putRows(position, changes);
      changes.apply();
      return true;
    }
    List<byte[]> keys = before.takeUnconfirmed(STEP_DELETIONS);
    for (byte[] key : keys) {
      // A row that is there was replaced above, or is pending.
      if (group.items().read(key) == null) {
        changes.delete(key);
      }
    }
    return !keys.isEmpty();
  }

  private byte @Nullable [] putRows(byte[] start, GraphChanges changes) throws IOException {
    try (ItemCursor rows = group.items().cursor(KeyRange.of(start, end), Direction.FORWARD)) {
      for (int count = 0; count < changes.capacity(); count++) {
        StoredItem row = rows.next();
        if (row == null) {
          return null;
        }
        changes.put(rows.key(), row.item(), before);
      }
      return KeyRange.after(rows.key());
    }
  }

  @Override
  public void close() throws IOException {
    before.close();
  }
}
