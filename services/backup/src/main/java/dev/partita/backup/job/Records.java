package dev.partita.backup.job;

import dev.partita.engine.feed.Blocking;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Typed records of one kind in the system table. Strongly consistent; every method blocks. */
public final class Records<T> {
  private static final Logger LOGGER = LoggerFactory.getLogger(Records.class);
  private static final int READY_POLLS_MAX = 1_000;
  private static final long READY_POLL_MILLIS = 10;

  /** Computes the next version of a record. It is called again after a concurrent update. */
  public interface Change<T> {
    T apply(T present) throws IOException;
  }

  private final SystemTable table;
  private final String kind;
  private final Class<T> type;
  private final ToLongFunction<T> expirySecond;

  /**
   * The records of a kind.
   *
   * @param expirySecond when a record is deleted, in seconds since 1970; 0 for never
   */
  public Records(SystemTable table, String kind, Class<T> type, ToLongFunction<T> expirySecond) {
    this.table = table;
    this.kind = kind;
    this.type = type;
    this.expirySecond = expirySecond;
  }

  /** The record with a key; null if there is none. */
  public @Nullable T find(String key) throws IOException {
    byte[] content = content(key);
    return content == null ? null : RecordJson.read(content, type);
  }

  private byte @Nullable [] content(String key) throws IOException {
    List<SystemTable.Kept> found = Blocking.await(() -> table.read(kind, key, key));
    return found.isEmpty() ? null : found.getFirst().content();
  }

  /** Visits all records in key order, in bounded memory. Unreadable ones are logged and skipped. */
  public void forEach(Consumer<T> visitor) throws IOException {
    try {
      table.stream(kind, " ", "~")
          .forEach(kept -> {
            try {
              visitor.accept(RecordJson.read(kept.content(), type));
            } catch (IOException malformed) {
              LOGGER.error("Failed to read {} record {}", kind, kept.key(), malformed);
            }
          });
    } catch (CompletionException unavailable) {
      throw new IOException("failed to read the system table", unavailable.getCause());
    }
  }

  /** The matching records in key order. */
  public List<T> list(Predicate<T> filter) throws IOException {
    List<T> found = new ArrayList<>();
    forEach(record -> {
      if (filter.test(record)) {
        found.add(record);
      }
    });
    return found;
  }

  /** Stores a new record; false if the key is taken. */
  public boolean insert(String key, T record) throws IOException {
    for (int polls = 0; !table.isReady(); polls++) {
      if (polls == READY_POLLS_MAX) {
        throw new IOException("the system table is not ready");
      }
      Blocking.pause(READY_POLL_MILLIS);
    }
    return replace(key, record, null);
  }

  /** Changes an existing record atomically, and returns its new version. */
  public T update(String key, Change<T> change) throws IOException {
    while (true) {
      byte[] present = content(key);
      if (present == null) {
        throw new IOException(kind + " " + key + " no longer exists");
      }
      T next = change.apply(RecordJson.read(present, type));
      if (replace(key, next, present)) {
        return next;
      }
    }
  }

  private boolean replace(String key, T record, byte @Nullable [] expected) throws IOException {
    SystemTable.Kept kept = new SystemTable.Kept(key, RecordJson.write(record));
    try {
      Blocking.await(() -> table.replace(kind, kept, expirySecond.applyAsLong(record), expected));
      return true;
    } catch (ApiException rejected) {
      if (rejected.error().type() == ErrorType.CONDITIONAL_CHECK_FAILED) {
        return false;
      }
      throw rejected;
    }
  }

  /** Deletes a record if it exists. */
  public void delete(String key) throws IOException {
    CompletableFuture<Optional<ApiError>> done = new CompletableFuture<>();
    table.delete(kind, key, error -> done.complete(Optional.ofNullable(error)));
    Optional<ApiError> error = Blocking.await(() -> done);
    if (error.isPresent()) {
      throw new IOException(error.get().message());
    }
  }
}
