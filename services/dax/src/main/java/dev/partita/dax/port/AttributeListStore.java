package dev.partita.dax.port;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.partita.base.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Durable storage for the attribute lists that clients define. A client keeps an id for as long as
 * it lives, and writes items with it.
 *
 * <p>An id is a hash of its list, so it is never reassigned, and the store allocates nothing. A
 * list that the store lacks makes a write fail, never succeed with wrong names. A store that has
 * reached {@link #LISTS_MAX} or {@link #BYTES_MAX} may therefore drop lists or skip new ones.
 */
public interface AttributeListStore {
  /** The most lists that a store needs to keep. */
  int LISTS_MAX = 100_000;

  /** The most bytes of lists that a store needs to keep. */
  int BYTES_MAX = 32 << 20;

  /** The size of the largest list that is passed to a store. */
  int LIST_BYTES_MAX = 64 << 10;

  /** Stores nothing: lists last as long as the server's memory holds them. */
  AttributeListStore NONE =
      new AttributeListStore() {
        @Override
        public CompletableFuture<Bytes> putIfAbsent(long id, Bytes list) {
          return completedFuture(list);
        }

        @Override
        public CompletableFuture<Optional<Bytes>> get(long id) {
          return completedFuture(Optional.empty());
        }
      };

  /**
   * Stores a list durably, unless its id is taken.
   *
   * @param id from 2 to 2^53 - 1
   * @param list a CBOR array of the names
   * @return the list that the id already had, otherwise {@code list}
   */
  CompletableFuture<Bytes> putIfAbsent(long id, Bytes list);

  /** The list that any node has stored with this id. */
  CompletableFuture<Optional<Bytes>> get(long id);
}
