package dev.partita.backup.archiver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.ProgressFile;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.MemoryStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdleProgressTest {
  private static final ProgressFile.Entry ENTRY = new ProgressFile.Entry("copy", 7, List.of());

  private boolean isDown;
  private long now;
  private final MemoryStore store =
      new MemoryStore() {
        @Override
        public String put(String key, byte[] content, int length) throws IOException {
          if (isDown) {
            throw new IOException("down");
          }
          return super.put(key, content, length);
        }
      };
  private final ProgressFile file = new ProgressFile(store, "database");

  @Test
  void twoThousandArchivesShareOneRequest() throws IOException {
    IdleProgress progress = new IdleProgress(file, () -> now);
    assertEquals(
        0, progress.publish(progress.offer("0", new ProgressFile.Entry("older", 0, null))));
    store.requests.clear();
    long[] uploads = new long[2_000];
    for (int table = 0; table < uploads.length; table++) {
      uploads[table] = progress.offer("" + table, ENTRY);
      assertEquals(IdleProgress.UPLOAD_INTERVAL_MILLIS - now, progress.publish(uploads[table]));
      now++;
    }
    for (long upload : uploads) {
      assertEquals(0, progress.publish(upload));
      now += 10;
    }
    assertEquals(List.of("PUT progress/database"), List.copyOf(store.requests));
    assertEquals(2_000, file.read().size());
  }

  @Test
  void anEntryThatIsOfferedAgainKeepsItsUpload() throws IOException {
    IdleProgress progress = new IdleProgress(file, () -> now);
    assertEquals(0, progress.publish(progress.offer("stored", ENTRY)));
    assertTrue(progress.publish(progress.offer("waiting", ENTRY)) > 0);

    assertEquals(0, progress.publish(progress.offer("stored", ENTRY)));
    assertTrue(progress.publish(progress.offer("waiting", ENTRY)) > 0);
  }

  @Test
  void aFailedUploadCountsForNoArchive() throws IOException {
    IdleProgress progress = new IdleProgress(file, () -> now);
    long first = progress.offer("first", ENTRY);
    long second = progress.offer("second", ENTRY);
    isDown = true;
    assertThrows(IOException.class, () -> progress.publish(first));
    assertThrows(IOException.class, () -> progress.publish(second));
    isDown = false;
    assertEquals(0, progress.publish(second));
    assertEquals(Map.of("first", ENTRY, "second", ENTRY), file.read());
  }

  @Test
  void theNextLeaderKeepsTheEntriesOfExistingArchives() throws IOException {
    String existing = JobIds.next(1);
    store.put("manifests/" + existing + "/1", new byte[0], 0);
    file.write(Map.of(existing, ENTRY, JobIds.next(2), ENTRY));
    IdleProgress progress = new IdleProgress(file, () -> now);
    progress.publish(progress.offer("new", ENTRY));
    assertEquals(Set.of(existing, "new"), file.read().keySet());
  }

  @Test
  void aDamagedObjectIsDetectedAndReplaced() throws IOException {
    file.write(Map.of("old", ENTRY));
    byte[] content = store.objects.get("progress/database");
    for (int index = 0; index < content.length; index++) {
      content[index] ^= 1;
      assertThrows(PermanentFailure.class, file::read);
      content[index] ^= 1;
    }
    content[0] ^= 1;
    IdleProgress progress = new IdleProgress(file, () -> now);
    progress.publish(progress.offer("new", ENTRY));
    assertEquals(Map.of("new", ENTRY), file.read());
  }
}
