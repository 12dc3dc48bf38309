package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every node of a cluster reports the history of heat of all nodes. */
@Tag("slow")
@Tag("long")
class ClusterHeatTest {
  private static final int WRITES = 40;

  private static String completeHistory(RawClient reader) {
    String[] text = {""};
    Patience.await(
        () -> "all nodes know the table and respond: " + text[0],
        () -> {
          text[0] = reader.getFromAdmin("heat?table=Spread&HistorySeconds=900").text();
          return text[0].contains("Periods") && !text[0].contains("Nodes");
        });
    return text[0];
  }

  @Test
  void eachWriteCountsOnce(@TempDir Path directory) throws IOException {
    try (ServerCluster cluster = ServerCluster.startSteady(3, directory);
        RawClient writer = RawClient.ofCluster(cluster.nodes().getFirst().address())) {
      String table =
          """
          {'TableName':'Spread','BillingMode':'PAY_PER_REQUEST',
           'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
           'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]}
          """;
      assertEquals(200, writer.post("CreateTable", table).status());
      for (int n = 0; n < WRITES; n++) {
        String put = "{'TableName':'Spread','Item':{'id':{'S':'%d'}}}".formatted(n);
        Patience.await("the put succeeds", () -> writer.post("PutItem", put).status() == 200);
      }
      // One node may lead all partitions, but not two.
      for (ServerProcess node : cluster.nodes().subList(1, 3)) {
        try (RawClient reader = RawClient.ofCluster(node.address())) {
          String text = completeHistory(reader);
          JsonNode heat = new ObjectMapper().readTree(text);
          double units = 0;
          for (JsonNode period : heat.at("/History/Periods")) {
            units += period.path("WriteUnits").asDouble() * period.path("Seconds").asInt();
          }
          assertEquals(WRITES, units, 0.1, text);
        }
      }
    }
  }
}
