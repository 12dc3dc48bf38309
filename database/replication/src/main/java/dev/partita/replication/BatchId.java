package dev.partita.replication;

/** 128 random bits that identify a batch, so that a repeated proposal is recognised. */
public record BatchId(long high, long low) {
  /** The id in the position before the first entry. */
  public static final BatchId NONE = new BatchId(0, 0);
}
