package dev.partita.vector.graph;

import java.util.Comparator;
import java.util.List;

/** Decides which graphs a node keeps if its heap does not hold all. */
final class GraphChoice {
  private GraphChoice() {}

  /**
   * A graph that is worth having.
   *
   * @param exists whether it is open or stored
   */
  record Wanted<T>(T graph, long rows, boolean exists) {}

  /**
   * The largest, since they save the most scanning. Building is expensive, so an existing graph
   * gives way only to one of more than twice its size.
   */
  static <T> List<T> of(List<Wanted<T>> wanted, int countMax) {
    return wanted.stream()
        .sorted(
            Comparator.<Wanted<T>>comparingDouble(each -> (each.exists ? 2.0 : 1.0) * each.rows)
                .thenComparing(Wanted::exists)
                .reversed())
        .limit(countMax)
        .map(Wanted::graph)
        .toList();
  }
}
