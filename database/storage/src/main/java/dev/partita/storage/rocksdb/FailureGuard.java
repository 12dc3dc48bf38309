package dev.partita.storage.rocksdb;

import static java.util.Objects.requireNonNullElse;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.BackgroundErrorReason;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.TableFileCreationInfo;
import org.rocksdb.TableFileCreationReason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the writes of a store that was opened despite damage, once a write or a flush has failed.
 * RocksDB ignores such failures in that mode, and callers would wait for the flush forever. Failed
 * compactions are retried.
 */
final class FailureGuard extends AbstractEventListener {
  private static final Logger LOGGER = LoggerFactory.getLogger(FailureGuard.class);

  private final AtomicReference<@Nullable RocksDBException> firstFailure = new AtomicReference<>();

  /** Null unless the store is guarded. */
  private @Nullable RocksDB database;

  FailureGuard() {
    super(EnabledEventCallback.ON_TABLE_FILE_CREATED, EnabledEventCallback.ON_BACKGROUND_ERROR);
  }

  synchronized void start(RocksDB guarded) {
    database = guarded;
  }

  /** Must precede the close of the database. */
  synchronized void stop() {
    database = null;
  }

  /** Throws the failure that has ended writes, if there was one. */
  void checkWrites() throws RocksDBException {
    RocksDBException failure = firstFailure.get();
    if (failure != null) {
      throw failure;
    }
  }

  /** Records a failed write or flush, and returns the cause to report. */
  synchronized RocksDBException failed(RocksDBException failure) {
    if (database != null && firstFailure.compareAndSet(null, permanent(failure))) {
      LOGGER.error(
          "store {} refuses writes until a restart: {}", database.getName(), failure.getMessage());
      // Releases the threads that wait for a flush or in a write stall. Reads continue.
      // Without the option avoid_flush_during_shutdown, this call would itself wait for a flush.
      database.cancelAllBackgroundWork(/* wait= */ false);
    }
    return requireNonNullElse(firstFailure.get(), failure);
  }

  /** Callers would otherwise wait for free space, which does not end this failure. */
  private static RocksDBException permanent(RocksDBException failure) {
    return RocksDbErrors.isNoSpace(failure)
        ? new RocksDBException("its disk became full while it was damaged; free space and restart")
        : failure;
  }

  /** A flush that has nothing to write reports its file as aborted. */
  @Override
  public void onTableFileCreated(TableFileCreationInfo file) {
    Status.Code code = file.getStatus().getCode();
    if (file.getReason() == TableFileCreationReason.FLUSH
        && (code == Status.Code.IOError || code == Status.Code.Corruption)) {
      failed(new RocksDBException(file.getStatus()));
    }
  }

  /**
   * Covers the sync of the log before a flush. If a data file fails, RocksJava does not know the
   * reason and throws before this call.
   */
  @Override
  public void onBackgroundError(BackgroundErrorReason reason, Status status) {
    if (reason != BackgroundErrorReason.COMPACTION) {
      failed(new RocksDBException(status));
    }
  }
}
