package dev.partita.bench.latency;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Lets the builds take turns, so that the noise of a shared machine affects both. */
record Rounds(LatencySettings settings, List<Server> servers, LatencyReport report) {
  private static final Duration MEASUREMENT_MIN = Duration.ofMillis(100);

  /** One build's part of a round. */
  interface Turn {
    void take(Server server, Sheet sheet) throws IOException, InterruptedException;
  }

  /** Runs all rounds of a row. */
  void repeat(LatencyRow row, Turn turn) throws IOException, InterruptedException {
    for (int round = 0; round < settings.timing().rounds(); round++) {
      once(row, turn);
    }
  }

  /** Gives each build one turn, which begins when all servers are at rest. */
  void once(LatencyRow row, Turn turn) throws IOException, InterruptedException {
    for (Server server : servers) {
      Sheet sheet = report.sheet(row, server.build);
      rest(sheet);
      turn.take(server, sheet);
    }
  }

  void rest(Sheet sheet) throws InterruptedException {
    for (Server server : servers) {
      if (!server.use.awaitRest()) {
        sheet.problem("a server did not come to rest between measurements");
      }
    }
  }

  Duration duration() {
    return settings.timing().duration();
  }

  /** One of equal parts of the warm-up. */
  Duration warmUp(int parts) {
    Duration part = settings.warmUp().dividedBy(parts);
    return part.compareTo(MEASUREMENT_MIN) < 0 ? MEASUREMENT_MIN : part;
  }
}
