package dev.partita.storage.rocksdb;

import java.util.concurrent.atomic.LongAdder;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.Status;
import org.rocksdb.TableFileCreationInfo;
import org.rocksdb.TableFileCreationReason;

/** Counts the bytes of new data files. RocksDB's own statistics would slow down every read. */
final class WrittenFiles extends AbstractEventListener {
  final LongAdder flushBytes = new LongAdder();
  final LongAdder compactionBytes = new LongAdder();

  WrittenFiles() {
    super(EnabledEventCallback.ON_TABLE_FILE_CREATED);
  }

  @Override
  public void onTableFileCreated(TableFileCreationInfo file) {
    if (file.getStatus().getCode() == Status.Code.Ok) {
      (file.getReason() == TableFileCreationReason.COMPACTION ? compactionBytes : flushBytes)
          .add(file.getFileSize());
    }
  }
}
