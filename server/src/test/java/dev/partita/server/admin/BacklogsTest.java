package dev.partita.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.json.JsonRecord;
import dev.partita.server.admin.response.Backlog;
import dev.partita.server.admin.response.NodeStatus;
import dev.partita.server.health.ClusterVerdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BacklogsTest {
  private static final ClusterVerdict HEALTHY = new ClusterVerdict("healthy", List.of(), "none");

  private static NodeStatus node(Backlog... backlogs) throws IOException {
    return JsonRecord.fromTree(
        NodeStatus.class,
        Map.of("Backlogs", List.of(backlogs).stream().map(Backlog::toTree).toList()));
  }

  @Test
  void aNodeReportsItsOldestChangeAndCountsTablesPastTheThreshold() {
    Backlogs backlogs = new Backlogs();
    backlogs.add(Backlogs.Kind.KINESIS, Map::of);
    assertNull(backlogs.here());

    backlogs.add(Backlogs.Kind.ARCHIVE, () -> Map.of("a", 60_000L, "b", 90_000L, "c", 60_001L));
    assertEquals(List.of(new Backlog("archive", 90_000, "b", 2)), backlogs.here());
  }

  @Test
  void stalledTablesOfAllNodesDegradeAHealthyCluster() throws IOException {
    NodeStatus older = JsonRecord.fromTree(NodeStatus.class, Map.of());
    List<Backlog> backlogs =
        Backlogs.of(
            List.of(
                node(new Backlog("archive", 70_000, "a", 2), new Backlog("kinesis", 9, "a", 0)),
                older,
                node(new Backlog("archive", 80_000, "b", 1), new Backlog("new", 61_000, "c", 1))));
    assertEquals(
        List.of(
            "archive backlog: 3 tables are stalled; b is 80 s behind",
            "new backlog: 1 table is stalled; c is 61 s behind"),
        Backlogs.problems(backlogs));
    assertEquals(
        new ClusterVerdict(
            "degraded",
            List.of(),
            "check the object store and the setting object-store on every node; read the logs of"
                + " the nodes. To restart nodes meanwhile, check with --ignore-backlogs. Besides"
                + " that: none"),
        Backlogs.judge(HEALTHY, backlogs));

    ClusterVerdict down = new ClusterVerdict("degraded", List.of("b is down"), "start b");
    assertEquals(down, Backlogs.judge(down, backlogs));
    assertEquals(HEALTHY, Backlogs.judge(HEALTHY, List.of(new Backlog("kinesis", 9, "a", 0))));
  }
}
