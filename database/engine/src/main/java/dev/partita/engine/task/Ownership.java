package dev.partita.engine.task;

import java.io.IOException;

/** One uninterrupted period in which this node has the exclusive right to run a task. */
public interface Ownership {
  /** For work that concerns only this process. It never ends. */
  Ownership LOCAL =
      new Ownership() {
        @Override
        public long epoch() {
          return 0;
        }

        @Override
        public boolean isOver() {
          return false;
        }

        @Override
        public void confirm() {}
      };

  /**
   * The fencing token: greater than the epoch of every earlier leader of the same group. A receiver
   * that keeps the highest epoch it has seen can reject the late requests of a deposed owner.
   */
  long epoch();

  /** Whether it has ended, as far as this node knows. It never resumes. Does not block. */
  boolean isOver();

  /** Throws unless it has certainly lasted until this call. May block. */
  void confirm() throws IOException;
}
