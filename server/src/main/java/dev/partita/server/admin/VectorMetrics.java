package dev.partita.server.admin;

import dev.partita.vector.graph.Graph;
import java.util.List;
import java.util.function.Function;

/** The Prometheus metrics of the graphs of vector indexes on this node. */
final class VectorMetrics {
  private VectorMetrics() {}

  static void write(MetricsText text, List<Graph.Status> graphs) {
    String ready = "partita_vector_graph_ready";
    text.gauge(ready, "Whether searches use the graph of a vector index: 1 yes, 0 no.");
    samples(text, ready, graphs, graph -> graph.isReady() ? 1 : 0);
    String settled = "partita_vector_graph_settled";
    text.gauge(
        settled, "Whether the graph has no changes, merges or measurements left: 1 yes, 0 no.");
    samples(text, settled, graphs, graph -> graph.isSettled() ? 1 : 0);
    String pending = "partita_vector_graph_pending_rows";
    text.gauge(pending, "Changed rows that are not yet in the graph, and that searches scan.");
    samples(text, pending, graphs, Graph.Status::pendingRows);
    String failures = "partita_vector_graph_failures_total";
    text.counter(failures, "How often the graph was damaged or could not be written.");
    samples(text, failures, graphs, Graph.Status::failures);
    String recall = "partita_vector_graph_recall";
    text.gauge(recall, "The share of the true nearest rows that searches find, as measured.");
    List<Graph.Status> measured =
        graphs.stream().filter(each -> each.recall().isPresent()).toList();
    samples(text, recall, measured, graph -> graph.recall().orElseThrow());
  }

  private static void samples(
      MetricsText text,
      String name,
      List<Graph.Status> graphs,
      Function<Graph.Status, Number> value) {
    for (Graph.Status graph : graphs) {
      text.sample(
          name,
          value.apply(graph),
          "table",
          graph.table(),
          "index",
          graph.index(),
          "group",
          Integer.toString(graph.group()));
    }
  }
}
