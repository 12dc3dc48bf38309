package dev.partita.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.ArchiveRecord;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Timeline;
import dev.partita.backup.job.JobIds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupPagesTest {
  private static final int BACKUPS = 60;
  private static final int PAGE = 5;
  private static final Pattern ARN = Pattern.compile("\"BackupArn\":\"([^\"]+)");
  private static final Pattern LAST = Pattern.compile("\"LastEvaluatedBackupArn\":\"([^\"]+)");

  @Test
  void aPageReadsOnlyItsOwnRecords(@TempDir Path store) throws Exception {
    try (MemoryBackups backups = new MemoryBackups(store)) {
      List<String> expected = new ArrayList<>();
      ArchivedTable table =
          ArchivedTable.of(backups.table(), backups.service.engine().identity(), 0, 0);
      for (int i = 1; i <= BACKUPS; i++) {
        String id = JobIds.of(i, i);
        Manifest old =
            new Manifest(
                id, Manifest.Kind.USER, "old", Manifest.State.SEALED, table, 0, Timeline.from(i));
        backups.service.archives().records().insert(id, new ArchiveRecord(old, 0, 1, null));
        expected.add(old.backupArn());
      }
      List<String> listed = new ArrayList<>();
      for (String start = ""; start != null; ) {
        String request = "{'Limit':" + PAGE + start + "}";
        String page =
            new String(backups.send("ListBackups", request).body(), StandardCharsets.UTF_8);
        ARN.matcher(page).results().forEach(arn -> listed.add(arn.group(1)));
        Matcher last = LAST.matcher(page);
        start = last.find() ? ",'ExclusiveStartBackupArn':'" + last.group(1) + "'" : null;
      }
      assertEquals(expected, listed);
      // Each page also reads the records before and after it, and a review may read all.
      assertTrue(backups.listedArchives.get() <= 3 * BACKUPS, backups.listedArchives + " records");
    }
  }
}
