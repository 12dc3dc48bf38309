package dev.partita.peer;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** All open connections of a node, in both directions. Thread-safe. */
final class Connections {
  /** Enough for a thousand nodes; more are not even listened to. */
  private static final int OPEN_MAX = 4_096;

  private final Set<Connection> open = ConcurrentHashMap.newKeySet();
  private final CountDownLatch allClosed = new CountDownLatch(1);
  private volatile boolean closing;

  void add(Connection connection) {
    open.add(connection);
  }

  void remove(Connection connection) {
    open.remove(connection);
    if (closing && open.isEmpty()) {
      allClosed.countDown();
    }
  }

  boolean isFull() {
    return open.size() >= OPEN_MAX;
  }

  int count() {
    return open.size();
  }

  /** Whether the node is stopping. */
  boolean isClosing() {
    return closing;
  }

  /** Runs {@code action} for each on its event loop. */
  void each(Consumer<Connection> action) {
    for (Connection connection : open) {
      connection.execute(() -> action.accept(connection));
    }
  }

  /** Lets all finish what is due, and waits for their end; false if that takes too long. */
  boolean awaitEnd(long millisMax) throws InterruptedException {
    closing = true;
    each(connection -> connection.closeWhenDone(Connection.THIS_STOPS));
    return open.isEmpty() || allClosed.await(millisMax, TimeUnit.MILLISECONDS);
  }
}
