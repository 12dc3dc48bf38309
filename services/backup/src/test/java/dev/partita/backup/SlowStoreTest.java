package dev.partita.backup;

import static dev.partita.backup.MemoryBackups.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.backup.archive.Archives;
import dev.partita.backup.archive.Run;
import dev.partita.backup.pool.Pools;
import dev.partita.backup.store.MemoryStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SlowStoreTest {
  /** In a busy cluster, an upload takes up to a second. 500 tables must finish within 5 s. */
  private static final int UPLOADS = 100;

  /** 500 written tables need 14 merges a second, each with 12 requests of 100 ms. */
  private static final int MERGES = 20;

  private final AtomicInteger waiting = new AtomicInteger();
  private final CountDownLatch responses = new CountDownLatch(1);
  private volatile boolean isSlow;
  private volatile boolean readsAreSlow;
  private volatile Semaphore gate;
  private final MemoryStore store =
      new MemoryStore() {
        @Override
        public String put(String key, byte[] content, int length) throws IOException {
          if (gate != null && key.startsWith("data/")) {
            try {
              gate.acquire();
            } catch (InterruptedException interrupted) {
              throw new InterruptedIOException();
            }
          }
          if (isSlow && key.startsWith("data/")) {
            awaitResponse();
          }
          return super.put(key, content, length);
        }

        @Override
        public byte[] read(String key, long offset, int length) throws IOException {
          if (readsAreSlow && key.startsWith("data/")) {
            awaitResponse();
          }
          return super.read(key, offset, length);
        }
      };
  @AutoClose private final MemoryBackups backups = new MemoryBackups(store, Pools.OWN);

  SlowStoreTest() throws Exception {}

  private void awaitResponse() throws InterruptedIOException {
    waiting.incrementAndGet();
    try {
      responses.await();
    } catch (InterruptedException interrupted) {
      throw new InterruptedIOException();
    }
  }

  @Test
  void aWrittenTableDeletesItsReplacedManifestsTogetherWhenTheWritesEnd() throws Exception {
    String id = backups.createWithRecovery("table", 1);
    Archives archives = backups.service.archives();
    await(() -> archives.own(id) != null && archives.own(id).timeline().isRestorable());
    // The follower holds the upload of a change until the next one is written.
    int uploads = 3;
    gate = new Semaphore(0);
    put("table", 0);
    backups.service.archiver().wake(id);
    await(gate::hasQueuedThreads);
    store.requests.clear();
    for (int upload = 1; upload <= uploads; upload++) {
      put("table", upload);
      backups.service.archiver().wake(id);
      gate.release();
      int stored = upload;
      await(
          () -> archives.own(id).timeline().changes().size() == stored && gate.hasQueuedThreads());
    }
    assertEquals(
        List.of(), store.requests.stream().filter(each -> each.startsWith("DELETE")).toList());
    assertEquals(uploads, archives.files(id).readManifest().timeline().changes().size());

    gate.release();
    await(() -> archives.own(id).timeline().changes().size() == uploads + 1);
    await(() -> archives.files(id).listManifests().size() == 1);
  }

  private void put(String table, int item) {
    backups.send(
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'a'},'c':{'N':'%d'}}}".formatted(table, item));
  }

  private List<String> createTables(int count) throws Exception {
    List<String> ids = new ArrayList<>();
    for (int table = 0; table < count; table++) {
      ids.add(backups.createWithRecovery("table" + table, 1));
    }
    await(() ->
        backups.service.archives().list(each -> each.timeline().isRestorable()).size() == count);
    return ids;
  }

  private void awaitRuns(int count) throws Exception {
    Archives archives = backups.service.archives();
    await(() -> archives.list(each -> each.timeline().changes().size() != count).isEmpty());
  }

  /** Otherwise they fall behind the uploads, which stop at 64 runs. */
  @Test
  void theSmallMergesOfManyTablesWaitForTheStoreTogether() throws Exception {
    List<String> ids = createTables(MERGES);
    int runs = 8;
    for (int run = 1; run <= runs; run++) {
      readsAreSlow = run == runs;
      for (int table = 0; table < MERGES; table++) {
        put("table" + table, run);
        backups.service.archiver().wake(ids.get(table));
      }
      awaitRuns(run);
    }
    await(() -> waiting.get() == MERGES);
    responses.countDown();

    awaitRuns(1);
    for (String id : ids) {
      assertEquals(runs, backups.service.archives().own(id).timeline().changes().getFirst().rows());
    }
  }

  @Test
  void theSmallUploadsOfManyTablesWaitForTheStoreTogether() throws Exception {
    List<String> ids = createTables(UPLOADS);
    isSlow = true;
    for (int table = 0; table < UPLOADS; table++) {
      put("table" + table, 1);
      backups.service.archiver().wake(ids.get(table));
    }
    await(() -> waiting.get() == UPLOADS);
    responses.countDown();

    await(() ->
        backups.service.archives().list(each -> each.timeline().changes().isEmpty()).isEmpty());
    for (String id : ids) {
      List<Run> stored = backups.service.archives().files(id).readManifest().timeline().changes();
      assertEquals(1, stored.getFirst().rows());
    }
  }
}
