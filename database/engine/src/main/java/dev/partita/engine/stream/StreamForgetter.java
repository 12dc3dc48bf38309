package dev.partita.engine.stream;

import dev.partita.engine.metadata.TableDescriptor;

/** Removes from tables what their streams no longer need. */
@FunctionalInterface
public interface StreamForgetter {

  /**
   * Removes the streams of {@code table} that were disabled before {@code before}, and the
   * partitions that retired before that time and hold nothing of a stream. Soon, not at once;
   * repeating it is harmless.
   *
   * @param before milliseconds since 1970
   */
  void forgetStreams(TableDescriptor table, long before);
}
