package dev.partita.cli.backup;

import dev.partita.base.Clock;
import dev.partita.client.ApiException;
import dev.partita.server.admin.response.BackupResponses.CheckedBackup;
import dev.partita.server.admin.response.BackupResponses.Deleted;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Deletes backups with DeleteBackup, so that its permissions and audit records apply, and waits
 * until the server has removed their files.
 */
final class Deletions {
  /** Bounds the server's queue, and the backups that are lost if the store frees nothing. */
  private static final int PENDING_MAX = 32;

  /** Outlasts a failover and the next review of the archives, which resumes the removal. */
  private static final long STALL_NANOS = TimeUnit.MINUTES.toNanos(3);

  private final BackupSession session;
  private final Clock clock;
  private final Deque<CheckedBackup> pending = new ArrayDeque<>();
  private int freed;

  Deletions(BackupSession session, Clock clock) {
    this.session = session;
    this.clock = clock;
  }

  /** Reports a refused deletion and continues. Throws if the server or the store fails. */
  void delete(List<CheckedBackup> backups) throws IOException, InterruptedException {
    for (CheckedBackup backup : backups) {
      if (pending.size() == PENDING_MAX) {
        awaitFreed(pending.remove());
      }
      try {
        session.retrying(() -> session.call("DeleteBackup", Map.of("BackupArn", backup.arn())));
      } catch (ApiException refused) {
        if (refused.isTransient()) {
          throw refused;
        }
        // An earlier attempt or another run may have deleted it.
        if (!refused.type().equals("BackupNotFoundException")) {
          session.fail("failed to delete " + backup.arn() + ": " + refused.getMessage());
          continue;
        }
      }
      pending.add(backup);
    }
  }

  void awaitFreed() throws IOException, InterruptedException {
    while (!pending.isEmpty()) {
      awaitFreed(pending.remove());
    }
  }

  private void awaitFreed(CheckedBackup backup) throws IOException, InterruptedException {
    long fewest = Long.MAX_VALUE;
    long movedNanos = clock.monotonicNanos();
    for (long files = storedFiles(backup); files > 0; files = storedFiles(backup)) {
      if (files < fewest) {
        fewest = files;
        movedNanos = clock.monotonicNanos();
      } else if (clock.monotonicNanos() - movedNanos > STALL_NANOS) {
        throw new IOException(
            "the object store still has the files of %s; see the server's log"
                .formatted(backup.arn()));
      }
      session.pause();
    }
    freed++;
  }

  /** The greatest number if the server does not report it. */
  private long storedFiles(CheckedBackup backup) throws IOException, InterruptedException {
    String path = "backup/progress?Id=" + backup.id();
    Deleted progress = session.retrying(() -> session.admin().get(path, Deleted.class));
    return Objects.requireNonNullElse(progress.storedFiles(), Long.MAX_VALUE);
  }

  /** The deleted backups whose files are gone. */
  int freed() {
    return freed;
  }
}
