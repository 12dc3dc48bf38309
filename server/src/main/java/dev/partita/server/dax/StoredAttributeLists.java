package dev.partita.server.dax;

import dev.partita.base.Bytes;
import dev.partita.dax.port.AttributeListStore;
import dev.partita.engine.system.SystemTable;
import dev.partita.engine.system.SystemTable.Kept;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attribute lists in the system table, shared by all nodes. One record counts them. It is raised
 * before a list is written, so the limits hold whatever fails.
 */
final class StoredAttributeLists implements AttributeListStore {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoredAttributeLists.class);
  private static final String KIND = "dax-list";
  private static final String USAGE = "usage";
  private static final int COUNT = 1;
  private static final int BYTES = 2;
  private static final long WAIT_SECONDS_MAX = 10;
  private static final int POLL_MILLIS = 10;
  private static final int POLLS_MAX = 1_000;

  private final SystemTable records;
  private final int listsMax;
  private final int bytesMax;

  /** Writers of this node take turns, so that only nodes compete for the usage record. */
  private final ReentrantLock writing = new ReentrantLock(true);

  private volatile boolean reportedFull;

  StoredAttributeLists(SystemTable records, int listsMax, int bytesMax) {
    this.records = records;
    this.listsMax = listsMax;
    this.bytesMax = bytesMax;
  }

  @Override
  public CompletableFuture<Optional<Bytes>> get(long id) {
    return whenReady(() -> find(id));
  }

  private Optional<Bytes> find(long id) {
    return await(read(Long.toString(id)));
  }

  private CompletableFuture<Optional<Bytes>> read(String key) {
    return records
        .read(KIND, key, key)
        .thenApply(found -> found.stream().findFirst().map(kept -> Bytes.wrap(kept.content())));
  }

  @Override
  public CompletableFuture<Bytes> putIfAbsent(long id, Bytes list) {
    return whenReady(() -> store(id, list));
  }

  private interface Access<T> {
    T run() throws InterruptedException;
  }

  /** Runs {@code access} on a thread of its own once this node knows the system table. */
  private <T> CompletableFuture<T> whenReady(Access<T> access) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            for (int polls = 0; !records.isReady(); polls++) {
              if (polls == POLLS_MAX) {
                throw new IllegalStateException("the system table is not available");
              }
              TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            return access.run();
          } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CompletionException(interrupted);
          }
        },
        Thread::startVirtualThread);
  }

  private Bytes store(long id, Bytes list) throws InterruptedException {
    if (!writing.tryLock(WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
      throw new IllegalStateException("too many attribute lists are being stored");
    }
    try {
      Optional<Bytes> present = find(id);
      if (present.isPresent()) {
        return present.get();
      }
      return !reserve(list.size()) || replace(Long.toString(id), list.array(), null)
          ? list
          : find(id).orElseThrow();
    } finally {
      writing.unlock();
    }
  }

  /** Counts one more list; false if there is no room for it. */
  private boolean reserve(int size) {
    while (true) {
      byte[] before = await(read(USAGE)).map(Bytes::array).orElse(null);
      FieldReader usage = before == null ? null : FieldReader.ofRecord(before);
      long count = 1 + (usage == null ? 0 : usage.integer(COUNT, 0));
      long bytes = size + (usage == null ? 0 : usage.integer(BYTES, 0));
      if (count > listsMax || bytes > bytesMax) {
        if (!reportedFull) {
          reportedFull = true;
          LOGGER.warn(
              "The store of DAX attribute lists is full. Clients that write items with new sets of"
                  + " attribute names must be restarted after this server restarts");
        }
        return false;
      }
      byte[] after = new FieldWriter().integer(COUNT, count).integer(BYTES, bytes).toRecord();
      if (replace(USAGE, after, before)) {
        return true;
      }
    }
  }

  /** Returns false if another node wrote first. */
  private boolean replace(String key, byte[] content, byte @Nullable [] expected) {
    try {
      await(records.replace(KIND, new Kept(key, content), 0, expected));
      return true;
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof ApiException refused
          && refused.error().type() == ErrorType.CONDITIONAL_CHECK_FAILED) {
        return false;
      }
      throw failed;
    }
  }

  private static <T> T await(CompletableFuture<T> result) {
    return result.orTimeout(WAIT_SECONDS_MAX, TimeUnit.SECONDS).join();
  }
}
