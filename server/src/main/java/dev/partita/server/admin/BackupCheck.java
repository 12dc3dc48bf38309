package dev.partita.server.admin;

import dev.partita.backup.BackupService;
import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Run;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.restore.BackupAdmin;
import dev.partita.backup.restore.RestoreJob;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.base.ShiftableClock;
import dev.partita.server.admin.response.BackupResponses.Check;
import dev.partita.server.admin.response.BackupResponses.CheckedBackup;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the on-demand backups of this database, and checks that the store has their files. It fails
 * rather than omit one, because callers delete backups by its result. Blocks.
 */
record BackupCheck(BackupService service) {
  /** A merge may replace files, or a deletion remove them, between two requests. */
  private static final int ATTEMPTS = 3;

  /** Checks the backups of all tables that have had a name, or of all if it is null. */
  Check run(@Nullable String tableName) throws IOException {
    service.encryption().reload();
    List<String> ids = new ArrayList<>();
    service
        .archives()
        .records()
        .forEachOrFail(record -> {
          Manifest archive = record.manifest();
          if (archive.kind() == Manifest.Kind.USER
              && (tableName == null || tableName.equals(archive.table().name()))) {
            ids.add(archive.id());
          }
        });
    Set<String> restoring =
        new BackupAdmin(service)
            .restores().stream()
                .filter(job -> job.endedMillis() == 0)
                .map(RestoreJob::archiveId)
                .collect(Collectors.toSet());
    List<CheckedBackup> backups =
        service.reads().map(ids, id -> check(id, restoring.contains(id))).stream()
            .flatMap(Optional::stream)
            .toList();
    return new Check(backups, Instant.ofEpochMilli(service.engine().serviceClock().expiryMillis()));
  }

  /** Empty if the backup is deleted. */
  private Optional<CheckedBackup> check(String id, boolean isBeingRestored) throws IOException {
    for (int attempt = 1; ; attempt++) {
      Manifest backup = service.archives().own(id);
      if (backup == null || !backup.isBackup()) {
        return Optional.empty();
      }
      boolean isComplete = backup.state() == Manifest.State.SEALED;
      String problem = isComplete ? damage(backup) : null;
      if (problem == null || attempt == ATTEMPTS) {
        ShiftableClock clock = service.engine().serviceClock();
        long millis = backup.asOfMillis(backup.time(), service.engine().clock().wallMillis());
        return Optional.of(
            new CheckedBackup(
                id,
                backup.backupArn(),
                backup.name(),
                backup.table().name(),
                backup.table().uuid(),
                Instant.ofEpochMilli(clock.translate(millis)),
                isComplete ? "AVAILABLE" : "CREATING",
                isBeingRestored,
                problem));
      }
    }
  }

  /** This database restores by its record, and a disaster recovery by the stored manifest. */
  private @Nullable String damage(Manifest backup) throws IOException {
    ArchiveFiles files = service.archives().files(backup.id());
    try {
      Manifest stored = files.readManifest();
      if (stored == null || !stored.timeline().isRestorable()) {
        return "its manifest is missing";
      }
      List<Run> runs = new ArrayList<>(backup.timeline().runs());
      runs.addAll(stored.timeline().runs());
      files.checkPresent(runs);
      return null;
    } catch (PermanentFailure damaged) {
      return String.valueOf(damaged.getMessage());
    } catch (ObjectStoreException rejected) {
      return rejected.keyProblemOrThrow();
    }
  }
}
