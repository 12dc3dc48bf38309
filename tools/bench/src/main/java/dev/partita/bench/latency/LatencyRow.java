package dev.partita.bench.latency;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** A row that can be selected. */
public enum LatencyRow {
  /** A quiet table beside BatchWriteItem on another. */
  NEIGHBOUR_BATCH,
  /** The same beside a parallel Scan. */
  NEIGHBOUR_SCAN,
  /** The same beside the backfill of a global index. */
  NEIGHBOUR_BACKFILL,
  /** The same beside a backup. */
  NEIGHBOUR_BACKUP,
  /** The same beside a restore. */
  NEIGHBOUR_RESTORE,
  /** The same beside an import. */
  NEIGHBOUR_IMPORT,
  /** The same beside the backfill of a vector index and the building of its graph. */
  VECTOR_BACKFILL,
  /** The same beside SearchVectors. */
  VECTOR_SEARCH,
  /** A quiet table on three nodes beside a comparison of replicas, against beside a backup. */
  CLUSTER_VERIFY,
  /** The backfill of large items on three idle nodes, against writing them. */
  CLUSTER_BACKFILL,
  /** The same beside 20 small puts a second. */
  CLUSTER_BACKFILL_PUTS,
  /** The latency that a delay between three nodes adds to PutItem, in round trips. */
  CLUSTER_DELAY,
  /** Query of 20 items in a closed loop. */
  QUERY,
  /** PutItem at twice the capacity against half of it. */
  OVERLOAD_PUT,
  /** The same with local indexes, which make the writer the bottleneck. */
  OVERLOAD_INDEXED,
  /** The same with BatchWriteItem. */
  OVERLOAD_BATCH,
  /** The head of a queue behind many deletes against a new collection. */
  QUEUE,
  /** A table beyond the memory against a tenth of it. */
  GROWTH,
  /** Overwrites of that table for a long time. */
  SOAK,
  /** YCSB's workloads A and B at rising rates. */
  SWEEP;

  static final Set<LatencyRow> NEIGHBOURS =
      Set.of(NEIGHBOUR_BATCH, NEIGHBOUR_SCAN, NEIGHBOUR_BACKFILL, NEIGHBOUR_BACKUP);
  static final Set<LatencyRow> LOADS = Set.of(NEIGHBOUR_RESTORE, NEIGHBOUR_IMPORT);
  static final Set<LatencyRow> VECTORS = Set.of(VECTOR_BACKFILL, VECTOR_SEARCH);
  static final Set<LatencyRow> OVERLOAD = Set.of(OVERLOAD_PUT, OVERLOAD_INDEXED, OVERLOAD_BATCH);
  static final Set<LatencyRow> CLUSTERS =
      Set.of(CLUSTER_VERIFY, CLUSTER_BACKFILL, CLUSTER_BACKFILL_PUTS, CLUSTER_DELAY);
  static final Set<LatencyRow> LARGE = Set.of(GROWTH, SOAK);

  /** The rows that a word of the command line selects; empty if it is unknown. */
  public static Set<LatencyRow> named(String word) {
    Set<LatencyRow> rows = EnumSet.allOf(LatencyRow.class);
    switch (word.toLowerCase(Locale.ROOT)) {
      case "neighbours" -> rows.retainAll(NEIGHBOURS);
      case "overload" -> rows.retainAll(OVERLOAD);
      default -> rows.removeIf(row -> !row.label().equalsIgnoreCase(word));
    }
    return rows;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
