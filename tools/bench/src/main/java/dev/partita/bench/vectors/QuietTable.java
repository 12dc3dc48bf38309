package dev.partita.bench.vectors;

import dev.partita.base.Clock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** 500 puts and 500 gets a second on a small table. Latency counts from the due time. */
final class QuietTable {
  static final String CREATE =
      """
      {"TableName":"quiet","BillingMode":"PAY_PER_REQUEST",
       "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}],
       "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"N"}]}\
      """;

  private static final int CONNECTIONS = 8;
  private static final long INTERVAL_NANOS = 2_000_000;
  private static final int KEYS = 1_000;

  private final URI server;
  private final Clock clock;

  /** The 99th percentiles in milliseconds. */
  record Tails(double put, double get) {}

  QuietTable(URI server, Clock clock) {
    this.server = server;
    this.clock = clock;
  }

  Tails measure(Duration duration) throws IOException, InterruptedException {
    long start = clock.monotonicNanos() + 50 * INTERVAL_NANOS;
    long requests = Math.max(CONNECTIONS, duration.toNanos() / INTERVAL_NANOS);
    List<List<Double>> millis =
        Workers.run(
            2 * CONNECTIONS,
            worker -> send(worker < CONNECTIONS, worker % CONNECTIONS, requests, start));
    return new Tails(
        p99(millis.subList(0, CONNECTIONS)), p99(millis.subList(CONNECTIONS, millis.size())));
  }

  private List<Double> send(boolean puts, int first, long requests, long startNanos)
      throws IOException {
    List<Double> millis = new ArrayList<>();
    try (HttpSession session = new HttpSession(server)) {
      for (long number = first; number < requests; number += CONNECTIONS) {
        String key = "{\"id\":{\"N\":\"" + number % KEYS + "\"}}";
        byte[] request =
            HttpSession.request(
                server,
                puts ? "PutItem" : "GetItem",
                "{\"TableName\":\"quiet\",\"" + (puts ? "Item" : "Key") + "\":" + key + "}");
        long due = startNanos + number * INTERVAL_NANOS + (puts ? 0 : INTERVAL_NANOS / 2);
        while (clock.monotonicNanos() - due < 0) {
          LockSupport.parkNanos(due - clock.monotonicNanos());
        }
        session.send(request);
        millis.add((double) (clock.monotonicNanos() - due) / 1e6);
      }
    }
    return millis;
  }

  private static double p99(List<List<Double>> millis) {
    double[] sorted =
        millis.stream().flatMap(List::stream).mapToDouble(Double::doubleValue).sorted().toArray();
    return sorted[sorted.length * 99 / 100];
  }
}
