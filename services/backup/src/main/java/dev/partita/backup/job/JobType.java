package dev.partita.backup.job;

import dev.partita.base.Internal;
import dev.partita.engine.parts.PartContext;
import dev.partita.engine.task.Ownership;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Runs the jobs of one kind. */
public interface JobType<J extends Job> {
  /** The kind of its records in the system table. */
  String kind();

  Class<J> recordType();

  /**
   * Continues a job from its stored state and stores its end. It is called again after a transient
   * failure, restart or failover, or if it returns without ending the job. A deposed leader is
   * interrupted, but may briefly overlap with the next.
   */
  void run(J job) throws IOException;

  /**
   * Starts or resumes the parts of a job, on its coordinator.
   *
   * @return null if {@link #run} does the next step
   */
  @Internal
  default @Nullable RunningParts divide(J job, Ownership ownership) throws IOException {
    return null;
  }

  /**
   * Continues a part, on its worker. It may return early at a checkpoint, and may overlap with
   * another attempt of the same part.
   */
  @Internal
  default void runPart(J job, byte[] checkpoint, PartContext context) throws IOException {
    throw new IOException("this node cannot run parts of a job of kind " + kind());
  }

  /**
   * Cleans up after a permanent failure and stores the end of the job. Retried if it throws. The
   * caller has confirmed its leadership.
   */
  void fail(J job, Exception cause) throws IOException;
}
