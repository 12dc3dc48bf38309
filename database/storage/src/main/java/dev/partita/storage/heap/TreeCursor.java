package dev.partita.storage.heap;

import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Iterates over a whole tree. */
final class TreeCursor implements Cursor {
  private final @Nullable Tree tree;
  private final boolean isForward;

  /** The current node, then its ancestors that come after it. */
  private final Deque<Tree> path = new ArrayDeque<>();

  TreeCursor(@Nullable Tree tree, Direction direction) {
    this.tree = tree;
    this.isForward = direction == Direction.FORWARD;
    descend(tree);
  }

  private @Nullable Tree earlier(Tree node) {
    return isForward ? node.left : node.right;
  }

  private @Nullable Tree later(Tree node) {
    return isForward ? node.right : node.left;
  }

  private void descend(@Nullable Tree from) {
    for (Tree node = from; node != null; node = earlier(node)) {
      path.push(node);
    }
  }

  @Override
  public boolean isValid() {
    return !path.isEmpty();
  }

  @Override
  public void next() {
    descend(later(path.pop()));
  }

  @Override
  public byte[] key() {
    return path.element().entry.key.clone();
  }

  @Override
  public byte[] value() {
    return path.element().entry.value.clone();
  }

  @Override
  public void seek(byte[] key) {
    path.clear();
    Tree node = tree;
    while (node != null) {
      int order = node.compare(key);
      if (isForward ? order <= 0 : order >= 0) {
        path.push(node);
        node = earlier(node);
      } else {
        node = later(node);
      }
    }
  }

  @Override
  public void close() {
    path.clear();
  }
}
