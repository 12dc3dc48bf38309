package dev.partita.server.admin;

import dev.partita.storage.StoreClosedException;
import java.util.function.Supplier;

/** Builds reports on this node's replicas, of which any may be moved away or retired meanwhile. */
final class ClosingReplicas {
  private static final int ATTEMPTS_MAX = 3;

  private ClosingReplicas() {}

  /** A replica leaves the list before its store is closed, so the next attempt omits it. */
  static <T> T retry(Supplier<T> report) {
    for (int attempt = 1; ; attempt++) {
      try {
        return report.get();
      } catch (StoreClosedException closed) {
        if (attempt == ATTEMPTS_MAX) {
          throw closed;
        }
      }
    }
  }
}
