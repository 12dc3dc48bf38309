package dev.partita.backup.parts;

import dev.partita.backup.job.Job;
import dev.partita.backup.job.JobType;
import java.io.IOException;

/** A kind of job that {@linkplain #divide divides} itself. */
public interface DivisibleJobType<J extends Job, C extends Checkpoint> extends JobType<J> {
  Class<C> checkpointType();

  /**
   * Continues a part, on its worker. It may return early at a checkpoint, and may overlap with
   * another attempt of the same part.
   */
  void runPart(J job, C from, PartReports reports) throws IOException;
}
