package dev.partita.vector.graph;

import dev.partita.vector.lucene.RecallPolicy;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * How the graphs of a region are kept.
 *
 * @param directory holds a directory for each graph
 * @param rowsMin an index gets a graph in a group where it has this many rows
 * @param heapBytes of the region; graphs use at most about a quarter of it
 * @param spareBytes the free disk space beyond the reserve for writes
 */
public record GraphSettings(
    Path directory, long rowsMin, long heapBytes, LongSupplier spareBytes, RecallPolicy recall) {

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
