package dev.partita.backup.transfer.imports;

import dev.partita.backup.store.ObjectStore;
import dev.partita.engine.controlplane.LoadSize;
import dev.partita.itemfile.Compression;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Estimates the size of an imported table from the sizes of its objects. */
final class ImportSize {
  private static final Logger LOGGER = LoggerFactory.getLogger(ImportSize.class);

  /** The request waits for the listing. What is listed by then counts. */
  private static final Duration LISTING_MAX = Duration.ofSeconds(5);

  /** Bytes of items for each byte of a compressed file, typically. */
  private static final int EXPANSION = 3;

  /** A store takes at least one part in this many of a compressed file, and of a plain one. */
  private static final int COMPRESSED_SHRINKING_MAX = 2;

  private static final int PLAIN_SHRINKING_MAX = 16;

  private ImportSize() {}

  /** A source that cannot be listed counts as empty: as on AWS, its job fails, not the request. */
  static LoadSize of(Callable<ObjectStore> source, String prefix, Compression compression)
      throws IOException {
    AtomicLong listed = new AtomicLong();
    Thread listing = Thread.startVirtualThread(() -> list(source, prefix, listed));
    try {
      var _ = listing.join(LISTING_MAX);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      listing.interrupt();
    }
    long bytes = listed.get();
    return compression == Compression.NONE
        ? new LoadSize(bytes, bytes / PLAIN_SHRINKING_MAX)
        : new LoadSize(bytes * EXPANSION, bytes / COMPRESSED_SHRINKING_MAX);
  }

  private static void list(Callable<ObjectStore> source, String prefix, AtomicLong bytes) {
    try {
      ObjectStore store = source.call();
      for (List<ObjectStore.Entry> page = store.list(prefix, null);
          !page.isEmpty() && !Thread.currentThread().isInterrupted();
          page = store.list(prefix, page.getLast().key())) {
        bytes.addAndGet(page.stream().mapToLong(ObjectStore.Entry::bytes).sum());
      }
    } catch (Exception failure) {
      LOGGER.debug("Failed to measure the source of an import", failure);
    }
  }
}
