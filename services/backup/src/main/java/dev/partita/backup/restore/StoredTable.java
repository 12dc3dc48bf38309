package dev.partita.backup.restore;

import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.RecoveryWindow;
import dev.partita.backup.disaster.DatabaseRecord;
import dev.partita.backup.disaster.Databases;
import dev.partita.backup.disaster.StoredDatabase;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the object store knows about the table with an ARN. It never guesses between databases. */
final class StoredTable {
  private final String arn;
  private final List<StoredDatabase> owners;
  private final List<String> problems;
  private final @Nullable Manifest current;

  /**
   * @param problems the unreadable manifests, of which one may be the table's
   */
  StoredTable(String arn, List<StoredDatabase> databases, List<String> problems) {
    this.arn = arn;
    this.problems = problems;
    this.owners = databases.stream().filter(each -> hasTable(each, arn)).toList();
    this.current =
        owners.size() != 1
            ? null
            : open(owners.getFirst(), arn)
                .max(Comparator.comparingLong(Manifest::time))
                .orElse(null);
  }

  private static boolean hasTable(StoredDatabase database, String arn) {
    DatabaseRecord record = database.record();
    return open(database, arn).findAny().isPresent()
        || (record != null && record.tables().stream().anyMatch(each -> each.arn().equals(arn)));
  }

  private static Stream<Manifest> open(StoredDatabase database, String arn) {
    return database.archives().stream()
        .filter(each -> Databases.isLive(each) && each.table().arn().equals(arn));
  }

  /** Its last archived settings; null if {@link #source} fails. */
  @Nullable ArchivedTable settings() {
    return current == null ? null : current.table();
  }

  RestoreSources.Source source(BackupService service) throws IOException {
    if (owners.size() > 1) {
      throw ApiException.validation(
          ("%d databases in the object store have the table %s. Choose an archive with"
                  + " 'partita backup list' and 'partita backup restore ID'")
              .formatted(owners.size(), arn));
    }
    if (current == null && !problems.isEmpty()) {
      throw new PermanentFailure(problems.getFirst());
    }
    if (current == null) {
      throw BackupOperation.error(
          owners.isEmpty()
              ? ErrorType.TABLE_NOT_FOUND
              : ErrorType.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
          "This region's object store has no point-in-time recovery archive of " + arn);
    }
    if (current.table().details() == null) {
      throw ApiException.validation(
          "The archive of "
              + arn
              + " is older than format 7 and lacks the table's resource"
              + " policy. Use 'partita backup restore ID'");
    }
    long now = service.engine().clock().wallMillis();
    List<Manifest> window =
        owners.getFirst().archives().stream()
            .filter(
                each -> each.kind() == Manifest.Kind.RECOVERY && each.name().equals(current.name()))
            .map(each -> each.with(each.timeline().dating().checked(now)))
            .toList();
    return new RestoreSources.Source(
        current.table(),
        new RecoveryWindow(window, current.recoveryDays(), service.engine().serviceClock()));
  }
}
