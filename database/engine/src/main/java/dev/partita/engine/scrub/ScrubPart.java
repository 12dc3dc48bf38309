package dev.partita.engine.scrub;

/** A part of a check, which runs in steps; one part runs at a time. */
interface ScrubPart extends AutoCloseable {
  /** Whether work is left. */
  enum Progress {
    /** More steps are needed. */
    MORE,
    /** More steps are needed after a pause: something has to happen first. */
    WAIT,
    /** No work is left. */
    DONE
  }

  /** Does a bounded piece of the work. */
  Progress step();

  /** Releases what it holds, finished or not. */
  @Override
  void close();
}
