package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

class FreshnessTest {
  private static final long MILLI = 1_000_000;
  private final Freshness freshness = new Freshness(1_000, 0);

  private long behind(long millis, long term, long committed, long applied) {
    freshness.reported(term, committed, millis * MILLI);
    freshness.applied(TermIndex.valueOf(1, applied));
    return freshness.millisBehind(millis * MILLI);
  }

  @Test
  void heartbeatsDoNotRefreshAReplicaThatIsBehind() {
    assertEquals(0, behind(0, 1, 10, 10));
    assertEquals(500, behind(500, 1, 20, 10));
    assertEquals(1_000, behind(1_000, 1, 30, 10));
    assertEquals(1_000, behind(1_500, 1, 40, 25));
    assertEquals(0, behind(2_000, 1, 40, 40));
  }

  @Test
  void messagesBufferedDuringAPauseProveNothing() {
    assertEquals(0, behind(0, 1, 10, 10));
    assertEquals(8_000, behind(8_000, 1, 11, 11));
    assertEquals(0, behind(8_500, 1, 90, 90));
  }

  @Test
  void aNewLeadersCommitIndexCountsOnlyInItsOwnTerm() {
    assertEquals(0, behind(0, 1, 10, 10));
    assertEquals(500, behind(500, 2, 10, 10));
  }

  @Test
  void aLeaderWithoutAQuorumAges() {
    freshness.leads(0);
    assertEquals(0, freshness.millisBehind(900 * MILLI));
    assertEquals(7_000, freshness.millisBehind(8_000 * MILLI));
  }
}
