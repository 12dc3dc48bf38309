package dev.partita.backup;

import static dev.partita.backup.MemoryBackups.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.ArchiveRecord;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Recovery;
import dev.partita.backup.archive.Run;
import dev.partita.backup.restore.BackupAdmin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class IdleTablesTest {
  @AutoClose private MemoryBackups backups;

  @Test
  void anIdleTableAdvancesInTheStoreWithoutManifestsAndItsNextWriteIsArchived(@TempDir Path store)
      throws Exception {
    backups = new MemoryBackups(store);
    setRecovery(true);
    ArchiveRecord idle = awaitIdleProgress();
    assertTrue(stored().time() >= idle.manifest().time());

    backups.send("PutItem", "{'TableName':'orders','Item':{'p':{'S':'a'},'c':{'N':'1'}}}");
    long written = backups.node.clock.wallMillis();
    eventually(() -> record().manifest().millis() > written);
    assertNotEquals(idle.copy(), record().copy());
    assertEquals(1, stored().timeline().changes().stream().mapToLong(Run::rows).sum());

    setRecovery(false);
    await(() -> backups.service.stores().archive().list("progress/", null).isEmpty());
  }

  private ArchiveRecord awaitIdleProgress() throws Exception {
    AtomicReference<ArchiveRecord> last = new AtomicReference<>();
    eventually(() -> {
      ArchiveRecord now = record();
      ArchiveRecord before = last.getAndSet(now);
      return before != null
          && before.manifest().timeline().isRestorable()
          && before.copy().equals(now.copy())
          && now.manifest().time() > before.manifest().time();
    });
    return last.get();
  }

  /** The engine's clock counts steps, so it must not lag behind the archiver's timers. */
  private void eventually(Callable<Boolean> condition) throws Exception {
    await(() -> {
      backups.skip(Duration.ofMillis(2));
      return condition.call();
    });
  }

  private void setRecovery(boolean enabled) {
    backups.send(
        "UpdateContinuousBackups",
        "{'TableName':'orders','PointInTimeRecoverySpecification':"
            + "{'PointInTimeRecoveryEnabled':%s}}".formatted(enabled));
  }

  private ArchiveRecord record() throws IOException {
    return backups.service.archives().records().find(Recovery.of(backups.table()).archiveId());
  }

  private Manifest stored() throws IOException {
    BackupAdmin.Stored stored = new BackupAdmin(backups.service).stored();
    assertEquals(List.of(), stored.problems());
    return stored.archives().getFirst();
  }
}
