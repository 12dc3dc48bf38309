package dev.partita.server;

import java.util.ArrayDeque;
import java.util.Deque;

/** The open parts of a node. They are closed in reverse order, so none is used after its end. */
final class Parts implements AutoCloseable {
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  /** Registers {@code part} and returns it. */
  <T extends AutoCloseable> T open(T part) {
    opened.push(part);
    return part;
  }

  /** Closes all parts, even if some fail. Closing twice has no effect. */
  @Override
  public void close() {
    RuntimeException firstFailure = null;
    while (!opened.isEmpty()) {
      try {
        opened.pop().close();
      } catch (Exception failed) {
        if (firstFailure == null) {
          firstFailure = new IllegalStateException("stopping the node failed", failed);
        } else {
          firstFailure.addSuppressed(failed);
        }
      }
    }
    if (firstFailure != null) {
      throw firstFailure;
    }
  }
}
