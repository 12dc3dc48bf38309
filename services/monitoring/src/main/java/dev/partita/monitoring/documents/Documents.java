package dev.partita.monitoring.documents;

import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.ApiError;
import dev.partita.monitoring.history.InternalTable;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import dev.partita.monitoring.wire.TreeCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Structures by kind and name. All methods wait, so they need a thread that may.
 *
 * <p>They throw a {@link ServiceException} of the kind INTERNAL if the data cannot be reached.
 */
public final class Documents {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long PAUSE_MILLIS = 50;
  private static final int KEY_BYTES_MAX = 1_024;

  /** Greater than all characters of names. */
  private static final String END = Character.toString(Character.MAX_CODE_POINT);

  private final InternalTable records;
  private final RecordFailures failures = new RecordFailures();

  /** The documents in {@code records}. */
  public Documents(InternalTable records) {
    this.records = records;
  }

  /** Keeps a document, in place of one with the same name. */
  public void put(String kind, String name, Map<String, ?> members) {
    put(kind, name, members, 0);
  }

  /**
   * Keeps a document for a while.
   *
   * @param expires seconds since 1970; 0 for never
   */
  public void put(String kind, String name, Map<String, ?> members, long expires) {
    awaitTable();
    SystemTable.Kept kept = new SystemTable.Kept(name, TreeCodec.JSON.write(members));
    await(end -> records.put(kind, kept, expires, end));
  }

  private void awaitTable() {
    for (long waited = 0; !records.isReady(); waited += PAUSE_MILLIS) {
      if (waited >= PATIENCE.toMillis()) {
        throw new ServiceException(Kind.INTERNAL, "Nothing can be kept now: try again");
      }
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new ServiceException(Kind.INTERNAL, "The server is stopping");
      }
    }
  }

  private static void await(Consumer<Consumer<@Nullable ApiError>> change) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    change.accept(error -> outcome.complete(error == null ? "" : error.message()));
    if (!outcome.join().isEmpty()) {
      throw new ServiceException(Kind.INTERNAL, outcome.join());
    }
  }

  /** A document; null if there is none with this name. */
  public @Nullable Parameters find(String kind, String name) {
    List<SystemTable.Kept> found = records.read(kind, name, name).join();
    return found.isEmpty() ? null : read(found.getFirst());
  }

  /**
   * The documents of a kind, in the order of their names.
   *
   * @param prefix with which their names begin; empty for all
   */
  public List<Parameters> list(String kind, String prefix) {
    return stream(kind, prefix).toList();
  }

  /** Like {@link #list}, in bounded memory. Unreadable documents are logged and skipped. */
  public Stream<Parameters> stream(String kind, String prefix) {
    return stream(kind, prefix, "");
  }

  /** Like {@link #stream(String, String)}, for the names that sort after {@code after}. */
  public Stream<Parameters> stream(String kind, String prefix, String after) {
    byte[] start = after.getBytes(StandardCharsets.UTF_8);
    boolean isInRange =
        after.startsWith(prefix) && !after.contains(END) && start.length <= KEY_BYTES_MAX;
    String first = isInRange ? after : prefix;
    return records.stream(kind, first.isEmpty() ? "\0" : first, prefix + END)
        .filter(
            kept -> Arrays.compareUnsigned(kept.key().getBytes(StandardCharsets.UTF_8), start) > 0)
        .mapMulti((kept, next) -> {
          Parameters document;
          try {
            document = read(kept);
          } catch (ServiceException unreadable) {
            failures.add(kind + " " + kept.key(), unreadable);
            return;
          }
          next.accept(document);
        });
  }

  /**
   * The document in a record.
   *
   * @throws ServiceException if it is damaged
   */
  public static Parameters read(SystemTable.Kept kept) {
    try {
      return new Parameters(TreeCodec.JSON.read(kept.content()));
    } catch (IOException damaged) {
      throw new ServiceException(Kind.INTERNAL, kept.key() + " cannot be read");
    }
  }

  /** Forgets a document, if it is there. */
  public void delete(String kind, String name) {
    await(end -> records.delete(kind, name, end));
  }
}
