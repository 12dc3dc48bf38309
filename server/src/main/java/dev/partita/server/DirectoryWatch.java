package dev.partita.server;

import dev.partita.base.Scheduler;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import java.nio.file.Path;

/**
 * Stops the node if its data directory is deleted, replaced or unmounted. Otherwise writes would
 * still go to the open files: they would be acknowledged and lost.
 */
final class DirectoryWatch {
  private static final long POLL_MILLIS = 200;

  private final DataDirectory directory;
  private final Scheduler scheduler;
  private final FatalErrorHandler fatalErrorHandler;

  DirectoryWatch(
      DataDirectory directory, Scheduler scheduler, FatalErrorHandler fatalErrorHandler) {
    this.directory = directory;
    this.scheduler = scheduler;
    this.fatalErrorHandler = fatalErrorHandler;
  }

  /** Starts to check the directory regularly, until the scheduler is closed. */
  void start() {
    scheduler.schedule(this::check, POLL_MILLIS);
  }

  private void check() {
    Path missing = directory.missing();
    if (missing == null) {
      start();
    } else {
      fatalErrorHandler.fatal(
          "the data directory was removed",
          new DataDirectoryException(missing + " is gone or was replaced", null));
    }
  }
}
