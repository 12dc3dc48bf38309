package dev.partita.vector.graph;

import dev.partita.vector.lucene.RecallPolicy;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * How the graphs of a region are kept.
 *
 * @param directory holds a directory for each graph
 * @param rowsMin an index gets a graph in a group where it has this many rows
 * @param heapBytes of the region; graphs use at most about a third of it
 * @param spareBytes the free disk space beyond the reserve for writes
 */
public record GraphSettings(
    Path directory, long rowsMin, long heapBytes, LongSupplier spareBytes, RecallPolicy recall) {

  /** An open graph holds a writer, and a reader for each of a few segments. */
  private static final long GRAPH_BYTES = 128 << 10;

  int graphsMax() {
    return Math.clamp(heapBytes / 16 / GRAPH_BYTES, 1, Integer.MAX_VALUE);
  }

  long pendingBytes() {
    return heapBytes / 32;
  }

  long bufferBytes() {
    return heapBytes / 16;
  }

  long mergeBytes() {
    return heapBytes / 6;
  }
}
