package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.nemesis.PacketFilter.Rule;
import dev.partita.conformance.nemesis.PacketFilter.Treatment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A leader is cut off from the other nodes and replaced, and does not notice. This is where a
 * cluster can return values of the past, and lose writes that it has acknowledged. The same steps
 * show the harm that planted defects do, so they would show a real one. Needs Linux, root and
 * {@code nft}.
 */
@Tag("slow")
class TakeoverTest {
  private static final int NODES = 3;
  private static final String ITEM = "'Item':{'p':{'S':'%s'},'n':{'N':'%d'}}";
  private static final String KEY = "'ConsistentRead':true,'Key':{'p':{'S':'%s'}}";

  private enum Harm {
    OLD_VALUE_RETURNED,
    WRITE_LOST
  }

  @Test
  void aReplacedLeaderDoesNoHarm(@TempDir Path directory) throws Exception {
    onlyADefectDoesHarm(PlantedDefect.LEADS_FOR_LONG, null, directory);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "READS_WITHOUT_LEASE           | OLD_VALUE_RETURNED",
        // Lease renewal commits no entry, so this defect does not affect the read.
        "ACKNOWLEDGES_WITHOUT_MAJORITY | WRITE_LOST"
      })
  void onlyADefectDoesHarm(PlantedDefect defect, @Nullable String harms, @TempDir Path directory)
      throws Exception {
    PacketFilter network = PacketFilter.make(NODES, directory);
    assumeTrue(network != null, "no network that can be cut");
    String agent = defect.agent(directory);
    List<Host> hosts = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      hosts.add(network.host(node, agent));
    }
    try (network;
        ServerCluster cluster =
            ServerCluster.start(hosts, directory, "--replication-groups", "1")) {
      Set<Harm> expected = EnumSet.noneOf(Harm.class);
      if (harms != null) {
        Stream.of(harms.split(" ")).map(Harm::valueOf).forEach(expected::add);
      }
      assertEquals(expected, harms(cluster, network));
    }
  }

  private static Set<Harm> harms(ServerCluster cluster, PacketFilter network) {
    Control control = new Control(cluster);
    int old = control.awaitLeader();
    int other = (old + 1) % NODES;
    Set<Harm> harms = EnumSet.noneOf(Harm.class);
    try (RawClient atOld = new RawClient(cluster.nodes().get(old).address());
        RawClient atOther = RawClient.ofCluster(cluster.nodes().get(other).address())) {
      post(
          atOther,
          "CreateTable",
          "'BillingMode':'PAY_PER_REQUEST',"
              + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
              + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]");
      post(atOther, "PutItem", ITEM.formatted("changed", 1));
      assertEquals(old, control.awaitLeader(), "the leader has changed by itself");

      List<Rule> cut = network.both(old, Treatment.LOST);
      network.add(cut);
      Patience.await(
          "another node leads",
          () -> control.leaders(other).stream().anyMatch(name -> !isNameOf(old, name)));
      post(atOther, "PutItem", ITEM.formatted("changed", 2));
      RawClient.Answer read = atOld.post("GetItem", body(KEY.formatted("changed")));
      if (read.status() == 200 && !read.text().contains("\"2\"")) {
        harms.add(Harm.OLD_VALUE_RETURNED);
      }
      RawClient.Answer written = atOld.post("PutItem", body(ITEM.formatted("new", 1)));
      network.remove(cut);
      if (written.status() == 200
          && !post(atOther, "GetItem", KEY.formatted("new")).text().contains("\"new\"")) {
        harms.add(Harm.WRITE_LOST);
      }
    }
    return harms;
  }

  private static boolean isNameOf(int node, String name) {
    return name.isEmpty() || name.equals(Control.name(node));
  }

  private static String body(String members) {
    return "{'TableName':'things'," + members + "}";
  }

  private static RawClient.Answer post(RawClient client, String operation, String members) {
    RawClient.Answer answer = client.post(operation, body(members));
    assertEquals(200, answer.status(), answer::text);
    return answer;
  }
}
