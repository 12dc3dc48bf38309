package dev.partita.backup.job;

import java.io.IOException;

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
   * Cleans up after a permanent failure and stores the end of the job. Retried if it throws. The
   * caller has confirmed its leadership.
   */
  void fail(J job, Exception cause) throws IOException;
}
