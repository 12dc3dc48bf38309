package dev.partita.vector.graph;

import java.nio.file.Path;

/**
 * How the graphs of a region are kept.
 *
 * @param directory holds a directory for each graph
 * @param rowsMin an index gets a graph in a group where it has this many rows
 * @param heapBytes of the region; graphs use at most about a quarter of it
 */
public record GraphSettings(Path directory, long rowsMin, long heapBytes) {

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
