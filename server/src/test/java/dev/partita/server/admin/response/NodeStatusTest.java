package dev.partita.server.admin.response;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.json.JsonRecord;
import dev.partita.server.admin.AdminJson;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeStatusTest {
  private static final String START =
      "{'Region':'r','Time':'t','UptimeSeconds':1,'TestControls':'off','Cluster':'c',";

  @ParameterizedTest
  @ValueSource(
      strings = {
        // An older node.
        "'Node':'a','Groups':[{'Group':0,'Leader':'','Entry':0}],'Tables':[]}",
        // Faults of the log, and of a store whose partitions cannot be counted.
        "'Groups':[{'Group':0,'Leader':'b','Entry':1,'Votes':false,'Repairs':1,'Fault':'log'},"
            + "{'Group':1,'Partitions':2,'WaitingBytes':0,'Votes':false,'Fault':'log'},"
            + "{'Group':2,'Fault':'store','WaitingBytes':0,'Leader':'b','Entry':1}],"
            + "'Tables':[{'TableName':'t','TableStatus':'ACTIVE'}],'Activity':{}}",
        // A newer node.
        "'Groups':[{'Group':0,'New':1}],'Tables':[{'TableName':'t','TableStatus':'NEW','New':2}],"
            + "'Activity':{'Moves':[],'Balancer':'NEW','New':3},'New':{'Rate':0.5}}"
      })
  void theStatusOfAnotherNodeIsPassedOnUnchanged(String rest) throws Exception {
    Map<String, Object> sent = AdminJson.read((START + rest).replace('\'', '"').getBytes(UTF_8));
    assertEquals(
        new String(AdminJson.write(sent), UTF_8),
        new String(AdminJson.write(JsonRecord.fromTree(NodeStatus.class, sent).toTree()), UTF_8));
  }
}
