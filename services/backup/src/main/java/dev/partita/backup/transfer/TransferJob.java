package dev.partita.backup.transfer;

import dev.partita.backup.job.Job;
import java.io.IOException;

/** An export, an import or a bulk operation. */
public interface TransferJob extends Job {
  JobState state();

  @Override
  default String id() {
    return state().id();
  }

  @Override
  default long endedMillis() {
    return state().endedMillis();
  }

  /** Fails the attempt of a deposed leader, whose checkpoint is no longer the stored one. */
  default void checkCurrent(Object storedProgress, Object expectedProgress) throws IOException {
    if (state().hasEnded() || !storedProgress.equals(expectedProgress)) {
      throw new IOException("another node has continued job " + id());
    }
  }
}
