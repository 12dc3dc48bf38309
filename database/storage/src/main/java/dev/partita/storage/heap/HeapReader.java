package dev.partita.storage.heap;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.StoreReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads contents, which count against a {@link HeapBudget} until they are released. */
abstract class HeapReader implements StoreReader {
  final HeapBudget budget;

  /** Null after {@link #release}. */
  volatile @Nullable Contents held;

  HeapReader(HeapBudget budget, Contents contents) {
    this.budget = budget;
    this.held = contents;
  }

  final Contents contents() {
    Contents contents = held;
    if (contents == null) {
      throw new StoreClosedException("the store is closed");
    }
    return contents;
  }

  @Override
  public final byte @Nullable [] get(ColumnFamily family, byte[] key) {
    return value(contents().tree(family), key);
  }

  private static byte @Nullable [] value(@Nullable Tree tree, byte[] key) {
    Tree.Entry entry = Tree.find(tree, key);
    return entry == null ? null : entry.value.clone();
  }

  @Override
  public final List<byte @Nullable []> multiGet(ColumnFamily family, List<byte[]> keys) {
    Tree tree = contents().tree(family);
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    for (byte[] key : keys) {
      values.add(value(tree, key));
    }
    return values;
  }

  @Override
  public final Cursor cursor(ColumnFamily family, byte[] start, byte[] end, Direction direction) {
    return new TreeCursor(Tree.range(contents().tree(family), start, end), direction);
  }

  final void release() {
    held = null;
    budget.remove(this);
  }
}
