package dev.partita.bench.vectors;

import dev.partita.base.Clock;
import dev.partita.bench.harness.Sample;
import dev.partita.bench.harness.Workers;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The prepared queries of one system. Its connections send bytes that are already encoded. */
interface Searches {

  /** Opens a connection. */
  Session open() throws IOException;

  /** A connection with one query in flight. */
  interface Session extends Closeable {

    /** The ids of the nearest items. */
    List<Integer> search(int query) throws IOException;
  }

  /** Searches per second and their median time. */
  record Rate(double perSecond, double medianMillis) {}

  /** The share of the true neighbours that are found. */
  default double recall(List<Set<Integer>> truth) throws IOException {
    long found = 0;
    try (Session session = open()) {
      for (int query = 0; query < truth.size(); query++) {
        found +=
            session.search(query).stream().distinct().filter(truth.get(query)::contains).count();
      }
    }
    return (double) found / truth.stream().mapToInt(Set::size).sum();
  }

  /** Keeps {@code connections} busy, each at its own place in the queries. */
  default Rate rate(int queries, int connections, Duration duration, Clock clock)
      throws IOException, InterruptedException {
    long start = clock.monotonicNanos();
    List<Double> millis =
        Workers.run(
                connections,
                worker -> {
                  List<Double> times = new ArrayList<>();
                  try (Session session = open()) {
                    long now = clock.monotonicNanos();
                    for (int next = worker * queries / connections;
                        times.isEmpty() || now - start < duration.toNanos();
                        next++) {
                      long before = now;
                      session.search(next % queries);
                      now = clock.monotonicNanos();
                      times.add((double) (now - before) / 1e6);
                    }
                  }
                  return times;
                })
            .stream()
            .flatMap(List::stream)
            .toList();
    return new Rate(
        millis.size() * 1e9 / (double) (clock.monotonicNanos() - start),
        Sample.of(millis, Double::doubleValue).median());
  }
}
