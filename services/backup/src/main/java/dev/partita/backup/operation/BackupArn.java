package dev.partita.backup.operation;

import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.disaster.StoredDatabase;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.restore.BackupAdmin;
import dev.partita.base.arn.Arn;
import dev.partita.base.arn.ResourcePath;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.RequestContext;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The ARN of a backup. */
record BackupArn(String text, String region, String account, String table, String id) {
  static BackupArn parse(String text) {
    Arn arn = Arn.parse(text);
    ResourcePath path = arn == null ? null : arn.path();
    if (arn == null
        || !arn.isRegional()
        || path == null
        || !path.is(ResourcePath.BACKUP)
        || !JobIds.isValid(path.id())) {
      throw ApiException.validation("Invalid Backup ARN");
    }
    return new BackupArn(
        text, arn.region(), arn.account(), Objects.requireNonNull(path.table()), path.id());
  }

  /**
   * Finds the backup, if the ARN has its region, the server's or the one that the caller signed
   * for.
   *
   * @param inStore whether to look for backups of other databases in the object store too
   */
  Manifest find(RequestContext context, BackupService service, boolean inStore) throws IOException {
    if (!account.equals(service.engine().identity().accountId())) {
      throw BackupOperation.error(ErrorType.ACCESS_DENIED, "Access is denied");
    }
    Manifest found = inStore ? service.archives().find(id) : service.archives().own(id);
    List<Manifest> candidates = Stream.ofNullable(found).toList();
    if (found == null && id.endsWith("-00000000")) {
      candidates = service.archives().list(this::names);
      if (candidates.isEmpty() && inStore) {
        candidates = new BackupAdmin(service).stored().archives();
      }
    }
    boolean isServed =
        region.equals(service.engine().identity().region()) || region.equals(context.region());
    return candidates.stream()
        .filter(
            each -> names(each) && (isServed || region.equals(StoredDatabase.region(each.table()))))
        .findAny()
        .orElseThrow(() -> notFound(text));
  }

  private boolean names(Manifest archive) {
    return archive.isBackup()
        && archive.backupId().equals(id)
        && archive.table().name().equals(table);
  }

  static ApiException notFound(String arn) {
    return BackupOperation.error(ErrorType.BACKUP_NOT_FOUND, "Backup not found: " + arn);
  }
}
