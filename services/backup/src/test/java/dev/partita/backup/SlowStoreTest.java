package dev.partita.backup;

import static dev.partita.backup.MemoryBackups.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.backup.archive.Run;
import dev.partita.backup.pool.Pools;
import dev.partita.backup.store.MemoryStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SlowStoreTest {
  /** 500 tables with three requests of 100 ms need 30 at once, to finish within a round of 5 s. */
  private static final int TABLES = 40;

  private final AtomicInteger waiting = new AtomicInteger();
  private final CountDownLatch responses = new CountDownLatch(1);
  private volatile boolean isSlow;
  private final MemoryStore store =
      new MemoryStore() {
        @Override
        public String put(String key, byte[] content, int length) throws IOException {
          if (isSlow && key.startsWith("data/")) {
            waiting.incrementAndGet();
            try {
              responses.await();
            } catch (InterruptedException interrupted) {
              throw new InterruptedIOException();
            }
          }
          return super.put(key, content, length);
        }
      };
  @AutoClose private final MemoryBackups backups = new MemoryBackups(store, Pools.OWN);

  SlowStoreTest() throws Exception {}

  @Test
  void theSmallUploadsOfManyTablesWaitForTheStoreTogether() throws Exception {
    List<String> ids = new ArrayList<>();
    for (int table = 0; table < TABLES; table++) {
      ids.add(backups.createWithRecovery("table" + table, 1));
    }
    await(() ->
        backups.service.archives().list(each -> each.timeline().isRestorable()).size() == TABLES);

    isSlow = true;
    for (int table = 0; table < TABLES; table++) {
      backups.send(
          "PutItem",
          "{'TableName':'table%d','Item':{'p':{'S':'a'},'c':{'N':'1'}}}".formatted(table));
      backups.service.archiver().wake(ids.get(table));
    }
    await(() -> waiting.get() == TABLES);
    responses.countDown();

    await(() ->
        backups.service.archives().list(each -> each.timeline().changes().isEmpty()).isEmpty());
    for (String id : ids) {
      List<Run> stored = backups.service.archives().files(id).readManifest().timeline().changes();
      assertEquals(1, stored.getFirst().rows());
    }
  }
}
