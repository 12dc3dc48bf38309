package dev.partita.conformance.endurance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.storm.LiveHeap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a node uses at one moment.
 *
 * @param writes of the whole load so far
 * @param heapMebibytes after a full collection
 * @param cacheMebibytes the block cache and write buffers, which fill up to their limit
 * @param descriptors open files other than {@code dataFiles}, so also deleted data files
 * @param dataFiles distinct data files that are open
 * @param compactedMebibytes written by compactions so far
 * @param leaderships how often the node has become the leader of a group
 */
record Sample(
    long writes,
    double heapMebibytes,
    double residentMebibytes,
    double cacheMebibytes,
    long descriptors,
    long dataFiles,
    long threads,
    double pendingMebibytes,
    double compactedMebibytes,
    long leaderships) {
  static final String HEADER =
      "second node    writes  heap MiB  resident MiB  cache MiB  descriptors  data files  threads"
          + "  pending MiB  compacted MiB  leaderships";

  private static final double MEBIBYTE = 1 << 20;

  static Sample of(ServerProcess node, LiveHeap heap, String metrics, long writes)
      throws IOException {
    Path process = Path.of("/proc", Long.toString(node.pid()));
    List<String> open = new ArrayList<>();
    for (Path descriptor : list(process.resolve("fd"))) {
      try {
        open.add(Files.readSymbolicLink(descriptor).toString());
      } catch (NoSuchFileException closed) {
        // It was closed after the listing.
      }
    }
    long dataFiles = open.stream().filter(file -> file.endsWith(".sst")).distinct().count();
    return new Sample(
        writes,
        heap.bytes() / MEBIBYTE,
        sum(metrics, "partita_resident_bytes") / MEBIBYTE,
        sum(metrics, "partita_block_cache_bytes") / MEBIBYTE,
        open.size() - dataFiles,
        dataFiles,
        list(process.resolve("task")).size(),
        sum(metrics, "partita_group_pending_compaction_bytes") / MEBIBYTE,
        sum(metrics, "partita_group_compaction_written_bytes_total") / MEBIBYTE,
        (long) sum(metrics, "partita_group_leaderships_total"));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  /** Adds up the series of a metric. A missing one fails, because zeros would be level. */
  static double sum(String metrics, String name) {
    DoubleSummaryStatistics series =
        metrics
            .lines()
            .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .summaryStatistics();
    assertTrue(series.getCount() > 0, "no metric " + name);
    return series.getSum();
  }

  double uncachedMebibytes() {
    return residentMebibytes - cacheMebibytes;
  }

  /** A line below {@link #HEADER}. */
  String row(long second, int node) {
    return "%6d %4d %9d %9.1f %13.0f %10.0f %12d %11d %8d %12.0f %14.0f %12d"
        .formatted(
            second,
            node,
            writes,
            heapMebibytes,
            residentMebibytes,
            cacheMebibytes,
            descriptors,
            dataFiles,
            threads,
            pendingMebibytes,
            compactedMebibytes,
            leaderships);
  }
}
