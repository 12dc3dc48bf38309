package dev.partita.engine.parts;

import dev.partita.base.Bytes;

/**
 * One part of a job.
 *
 * @param checkpoint what the part covers and how far it is, in the job's own encoding
 */
public record Part(Bytes checkpoint, boolean finished) {
  /** The limit of a checkpoint. */
  public static final int CHECKPOINT_BYTES_MAX = 16 << 10;
}
