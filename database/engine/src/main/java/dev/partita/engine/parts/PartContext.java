package dev.partita.engine.parts;

import dev.partita.base.Bytes;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import java.io.IOException;

/**
 * What a worker offers to one attempt of a part. The attempt is a {@link Task}. If a step throws a
 * {@link PartFailure}, the job fails. After any other exception, or {@link Task#DONE} before the
 * part is finished, a new attempt starts from the last report.
 */
public interface PartContext extends TaskContext {
  /** Creates an attempt, on the worker's scheduler. */
  @FunctionalInterface
  interface Factory {
    Task create(Bytes job, Bytes checkpoint, PartContext context) throws IOException;
  }

  /** Reports progress whose effects are durable. Any thread; does not block. */
  void report(Part progress);

  /** Whether other parts wait for this node. A long attempt should then end at a checkpoint. */
  boolean isContended();
}
