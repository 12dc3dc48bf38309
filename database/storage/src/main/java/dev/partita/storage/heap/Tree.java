package dev.partita.storage.heap;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An immutable treap, ordered by unsigned keys. Null is the empty tree. */
final class Tree {
  /** Object sizes with compressed references; an entry's includes the headers of its arrays. */
  static final int NODE_BYTES = 40;

  static final int ENTRY_BYTES = 72;

  final @Nullable Tree left;
  final Entry entry;
  final @Nullable Tree right;
  private final int count;
  private final long bytes;

  /** The last census that has counted this node. */
  private int census;

  /** A key and its value. All copies of a node share it. */
  static final class Entry {
    final byte[] key;
    final byte[] value;
    private final int priority;
    private int census;

    Entry(byte[] key, byte[] value, int priority) {
      this.key = key;
      this.value = value;
      this.priority = priority;
    }

    long bytes() {
      return (long) key.length + value.length;
    }
  }

  private Tree(@Nullable Tree left, Entry entry, @Nullable Tree right) {
    this.left = left;
    this.entry = entry;
    this.right = right;
    this.count = count(left) + 1 + count(right);
    this.bytes = bytes(left) + entry.bytes() + bytes(right);
  }

  static int count(@Nullable Tree tree) {
    return tree == null ? 0 : tree.count;
  }

  /** The bytes of all keys and values. */
  static long bytes(@Nullable Tree tree) {
    return tree == null ? 0 : tree.bytes;
  }

  /** Negative if {@code key} belongs to the left of this node. */
  int compare(byte[] key) {
    return Arrays.compareUnsigned(key, entry.key);
  }

  static @Nullable Entry find(@Nullable Tree tree, byte[] key) {
    Tree node = tree;
    while (node != null) {
      int order = node.compare(key);
      if (order == 0) {
        return node.entry;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  static Tree put(@Nullable Tree tree, Entry entry) {
    if (tree == null) {
      return new Tree(null, entry, null);
    }
    int order = tree.compare(entry.key);
    if (order == 0) {
      return new Tree(
          tree.left, new Entry(entry.key, entry.value, tree.entry.priority), tree.right);
    }
    if (order < 0) {
      Tree left = put(tree.left, entry);
      return left.entry.priority > tree.entry.priority
          ? new Tree(left.left, left.entry, new Tree(left.right, tree.entry, tree.right))
          : tree.with(left, tree.right);
    }
    Tree right = put(tree.right, entry);
    return right.entry.priority > tree.entry.priority
        ? new Tree(new Tree(tree.left, tree.entry, right.left), right.entry, right.right)
        : tree.with(tree.left, right);
  }

  static @Nullable Tree delete(@Nullable Tree tree, byte[] key) {
    if (tree == null) {
      return null;
    }
    int order = tree.compare(key);
    if (order == 0) {
      return join(tree.left, tree.right);
    }
    return order < 0
        ? tree.with(delete(tree.left, key), tree.right)
        : tree.with(tree.left, delete(tree.right, key));
  }

  static @Nullable Tree deleteRange(@Nullable Tree tree, byte[] start, byte[] end) {
    return join(below(tree, start), from(tree, end));
  }

  /** The keys in a range; an empty {@code end} is no bound. */
  static @Nullable Tree range(@Nullable Tree tree, byte[] start, byte[] end) {
    return from(end.length == 0 ? tree : below(tree, end), start);
  }

  private static @Nullable Tree below(@Nullable Tree tree, byte[] key) {
    if (tree == null) {
      return null;
    }
    return tree.compare(key) <= 0
        ? below(tree.left, key)
        : tree.with(tree.left, below(tree.right, key));
  }

  private static @Nullable Tree from(@Nullable Tree tree, byte[] key) {
    if (tree == null) {
      return null;
    }
    return tree.compare(key) > 0
        ? from(tree.right, key)
        : tree.with(from(tree.left, key), tree.right);
  }

  /** All keys of {@code low} must precede those of {@code high}. */
  private static @Nullable Tree join(@Nullable Tree low, @Nullable Tree high) {
    if (low == null || high == null) {
      return low == null ? high : low;
    }
    return low.entry.priority > high.entry.priority
        ? low.with(low.left, join(low.right, high))
        : high.with(join(low, high.left), high.right);
  }

  private Tree with(@Nullable Tree newLeft, @Nullable Tree newRight) {
    return newLeft == left && newRight == right ? this : new Tree(newLeft, entry, newRight);
  }

  /** The heap that a tree uses beyond the trees already counted in the same {@code census}. */
  static long countHeap(@Nullable Tree tree, int census) {
    if (tree == null || tree.census == census) {
      return 0;
    }
    long own = NODE_BYTES + (tree.entry.census == census ? 0 : ENTRY_BYTES + tree.entry.bytes());
    tree.census = census;
    tree.entry.census = census;
    return own + countHeap(tree.left, census) + countHeap(tree.right, census);
  }
}
