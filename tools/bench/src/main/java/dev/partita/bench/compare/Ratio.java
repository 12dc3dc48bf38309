package dev.partita.bench.compare;

import dev.partita.bench.BenchmarkReport;
import java.util.Optional;

/** A figure of {@code subject} divided by the same figure of {@code reference}. */
record Ratio(Load load, Metric metric, Subject subject, Subject reference) {

  /** What is compared. */
  enum Metric {
    RATE,
    P99;

    /** In requests per second, or in milliseconds. */
    double of(BenchmarkReport report) {
      return switch (this) {
        case RATE -> report.throughput();
        case P99 -> report.latency().p99() / 1e6;
      };
    }
  }

  /** The same figure against the baseline program, if that runs as this ratio's subject too. */
  Optional<Ratio> againstBaseline() {
    return switch (subject) {
      case CLUSTER -> Optional.of(new Ratio(load, metric, subject, Subject.BASELINE_CLUSTER));
      case SINGLE -> Optional.of(new Ratio(load, metric, subject, Subject.BASELINE_SINGLE));
      case BASELINE_CLUSTER, BASELINE_SINGLE, ETCD, BARE, LARGE, SMALL -> Optional.empty();
    };
  }
}
