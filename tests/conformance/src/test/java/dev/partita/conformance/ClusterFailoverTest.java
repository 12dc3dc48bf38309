package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.growth.Operator;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortest path through replication, forwarding and an election. */
class ClusterFailoverTest {
  private static final String SCAN = "{'TableName':'items','ConsistentRead':true}";

  @Test
  void writesThroughEveryNodeSurviveTheLeader(@TempDir Path directory) {
    try (ServerCluster cluster = ServerCluster.startSteady(3, directory, "--replication-groups=1");
        Operator operator = new Operator(cluster)) {
      operator.createTable("items", "'BillingMode':'PAY_PER_REQUEST'");
      for (int node : new int[] {0, 1, 2}) {
        Operator.succeed(() -> operator.callOnce(node, "PutItem", put("through node" + node)));
      }
      cluster.kill(operator.leader(1));
      operator.call("PutItem", put("after the kill"));
      assertEquals(4, operator.call("Scan", SCAN).required("Count").asInt());
    }
  }

  private static String put(String key) {
    return "{'TableName':'items','Item':{'p':{'S':'" + key + "'}}}";
  }
}
