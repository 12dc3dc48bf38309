package dev.partita.global.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.metadata.Member.Status;
import dev.partita.global.replication.Progress.Link;
import dev.partita.storage.format.FieldReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private static final long NOW = HybridLogicalClock.endOf(1_000_000);
  private static final Link CURRENT = new Link(10, NOW);

  private final Map<Integer, Progress> reports =
      new HashMap<>(
          Map.of(
              0, new Progress(1, Map.of(1, CURRENT, 3, CURRENT)),
              1, new Progress(1, Map.of(0, CURRENT, 3, CURRENT)),
              3, new Progress(1, Map.of(0, CURRENT, 1, CURRENT))));

  private static Roster roster(Status third) {
    return new Roster(
        "table",
        "id",
        0,
        1,
        List.of(
            new Roster.Member(0, "a", Status.ACTIVE, 0),
            new Roster.Member(1, "b", Status.ACTIVE, 0),
            new Roster.Member(3, "c", third, 0)),
        Roster.NO_STOP);
  }

  private long horizon() {
    return Progress.horizon(roster(Status.ACTIVE), reports);
  }

  private boolean isReadyToFill() {
    return Progress.isReadyToFill(roster(Status.CREATING), 3, reports);
  }

  @Test
  void theSlowestPairHoldsTheFloorAlsoIfThisRegionIsNoPartOfIt() {
    assertEquals(
        HybridLogicalClock.endOf(940_000), TombstoneFloors.floor(roster(Status.ACTIVE), reports));
    reports.put(1, new Progress(1, Map.of(0, CURRENT, 3, new Link(10, 77))));
    assertEquals(77, horizon());
    assertEquals(0, TombstoneFloors.floor(roster(Status.ACTIVE), reports));
  }

  @Test
  void thereIsNoHorizonWhileAMemberJoinsOrTheMembersAreInDispute() {
    assertEquals(NOW, horizon());
    assertEquals(0, Progress.horizon(roster(Status.CREATING), reports));
    for (Progress other :
        List.of(
            new Progress(0, Map.of(0, CURRENT, 3, CURRENT)),
            new Progress(1, Map.of(0, CURRENT)),
            new Progress(1, Map.of(0, CURRENT, 4, CURRENT)),
            new Progress(1, Map.of(0, CURRENT, 3, CURRENT, 4, CURRENT)))) {
      reports.put(1, other);
      assertEquals(0, horizon(), other.toString());
    }
    reports.remove(1);
    assertEquals(0, horizon());
  }

  @Test
  void theSourceScansOnlyAfterTheWritesThatNoSubscriptionHas() {
    reports.put(1, new Progress(1, Map.of(0, new Link(10, 499), 3, new Link(500, 0))));
    assertFalse(isReadyToFill());
    reports.put(1, new Progress(1, Map.of(0, new Link(10, 500), 3, new Link(0, 0))));
    assertFalse(isReadyToFill());
    reports.put(1, new Progress(1, Map.of(0, new Link(10, 500), 3, new Link(500, 0))));
    assertTrue(isReadyToFill());
    reports.put(3, new Progress(1, Map.of(0, CURRENT, 1, new Link(0, 0))));
    assertFalse(isReadyToFill(), "the joiner must record its own writes before it serves");
  }

  @Test
  void aReportSurvivesEncoding() {
    Progress report = reports.get(1);
    assertEquals(report, Progress.decode(FieldReader.ofRecord(report.encode().toRecord())));
  }
}
