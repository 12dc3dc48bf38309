package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check fails for a cluster that hides an outage. */
@Tag("slow")
class TruthfulnessTest {
  private static final String LEADING = "partita_group_leader{group=\"1\"} 1\n";
  private static final String FULL = LEADING + "partita_disk_full 1\n";

  @TempDir private Path directory;

  private record Down(String verdict, String metrics, int servingNode)
      implements Truthfulness.View {
    @Override
    public boolean acceptsWrites(int node) {
      return node == servingNode;
    }

    @Override
    public boolean isReady(int node) {
      return true;
    }

    @Override
    public String verdict(int node) {
      return node == 0 ? "unavailable" : verdict;
    }

    @Override
    public String metrics(int node) {
      return metrics;
    }
  }

  private AlertRules rules() throws IOException {
    assumeTrue(AlertRules.isAvailable(), "needs promtool");
    return new AlertRules(directory);
  }

  private void judge(String verdict, String metrics) throws Exception {
    try (Truthfulness check =
        new Truthfulness(new Down(verdict, metrics, -1), 2, rules(), Duration.ofMillis(30))) {
      check.awaitJudgement(() -> {});
      check.judge();
    }
  }

  private void assertViolation(String verdict, String metrics, String expected) {
    String message =
        assertThrows(ExecutionException.class, () -> judge(verdict, metrics)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @Test
  void anOutageNeedsBothAVerdictAndARelatedAlert() throws Exception {
    judge("degraded", FULL);
    assertViolation("healthy", FULL, "[unavailable, healthy]");
    assertViolation("degraded", LEADING + "partita_certificate_days 1\n", "no alert would fire");
  }

  @Test
  void aReadyNodeMustServeWhatAnotherOneServes() {
    try (Truthfulness check =
        new Truthfulness(new Down("degraded", FULL, 0), 2, null, Duration.ofMillis(30))) {
      Patience.await("a violation", check::hasFailed);
      String message = assertThrows(ExecutionException.class, check::judge).getMessage();
      assertTrue(message.contains("node1 is ready, but fails"), message);
    }
  }

  @Test
  void onlyErrorsThatContinueFireAnAlert() throws Exception {
    String counters =
        """
        partita_request_errors_total{status="503"} %1$d
        partita_request_duration_seconds_count %1$d
        """;
    List<String> earlier = List.of(counters.formatted(10));
    assertFalse(rules().wouldFire(earlier, earlier));
    assertTrue(rules().wouldFire(earlier, List.of(counters.formatted(20))));
  }
}
