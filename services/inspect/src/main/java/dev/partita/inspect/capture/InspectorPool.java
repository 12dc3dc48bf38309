package dev.partita.inspect.capture;

import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.partiql.StatementCompiler;
import java.util.concurrent.atomic.AtomicLong;

/** What the inspectors of a process share: one for each region or account. Thread-safe. */
public final class InspectorPool {
  private static final int HEAP_SHARE = 16;
  private static final int CACHED_TEXTS = 500;

  /** Each use of memory gets this much whatever the others hold. */
  private static final long BYTES_MIN = 64 << 10;

  /** A node's patterns must fit in one message. */
  private static final long BYTES_MAX = 8 << 20;

  final ExpressionCompiler expressions = new ExpressionCompiler(CACHED_TEXTS);
  final StatementCompiler statements = new StatementCompiler(CACHED_TEXTS);

  private final AtomicLong usedBytes = new AtomicLong();
  private final long bytesMax;

  /** Inspectors that use a sixteenth of {@code heapBytes}. */
  public InspectorPool(long heapBytes) {
    this.bytesMax = heapBytes / HEAP_SHARE;
  }

  /** One use of the memory. Not thread-safe. */
  final class Share {
    private long bytes;

    boolean hasRoom(long more) {
      return bytes + more <= BYTES_MIN
          || (bytes + more <= Math.min(BYTES_MAX, bytesMax / 2)
              && usedBytes.get() + more <= bytesMax);
    }

    void add(long more) {
      bytes += more;
      usedBytes.addAndGet(more);
    }

    void clear() {
      add(-bytes);
    }
  }
}
