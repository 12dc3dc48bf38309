package dev.partita.storage.heap;

import dev.partita.base.RandomSource;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import dev.partita.storage.WriteSetVisitor;
import org.jspecify.annotations.Nullable;

/** The immutable state of one store: a tree for each column family. */
final class Contents {
  static final Contents EMPTY = new Contents(new Tree[ColumnFamily.values().length]);

  private final @Nullable Tree[] trees;

  private Contents(@Nullable Tree[] trees) {
    this.trees = trees;
  }

  @Nullable Tree tree(ColumnFamily family) {
    return trees[family.id()];
  }

  /** The state after {@code writes}. */
  Contents with(WriteSet writes, RandomSource priorities) {
    @Nullable Tree[] next = trees.clone();
    writes.forEach(
        new WriteSetVisitor() {
          @Override
          public void put(ColumnFamily family, byte[] key, byte[] value) {
            Tree.Entry entry = new Tree.Entry(key, value, (int) priorities.nextLong());
            next[family.id()] = Tree.put(next[family.id()], entry);
          }

          @Override
          public void delete(ColumnFamily family, byte[] key) {
            next[family.id()] = Tree.delete(next[family.id()], key);
          }

          @Override
          public void deleteRange(ColumnFamily family, byte[] start, byte[] end) {
            next[family.id()] = Tree.deleteRange(next[family.id()], start, end);
          }
        });
    return new Contents(next);
  }

  /** The bytes of all keys and values. */
  long bytes() {
    long bytes = 0;
    for (Tree tree : trees) {
      bytes += Tree.bytes(tree);
    }
    return bytes;
  }

  /** See {@link Tree#countHeap}. */
  long countHeap(int census) {
    long bytes = 0;
    for (Tree tree : trees) {
      bytes += Tree.countHeap(tree, census);
    }
    return bytes;
  }
}
