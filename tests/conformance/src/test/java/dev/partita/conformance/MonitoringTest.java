package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.conformance.regions.TestRegions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What those who run a cluster rely on: its metrics, its heat, and its answers to probes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringTest {
  /** Tests that change the cluster run after the others. */
  private static final int WITH_TABLE = Order.DEFAULT + 1;

  private static final int WITH_KILLS = Order.DEFAULT + 2;
  private static final int WRITES = 40;
  private static final Pattern METRIC = Pattern.compile("\\bpartita_[a-z_]+");
  private static final Pattern DECLARED = Pattern.compile("# TYPE (\\w+) (\\w+)");

  /** A row of a table begins with the names that it explains. */
  private static final Pattern ROW = Pattern.compile("^\\| (`partita_[^|]+)\\|", Pattern.MULTILINE);

  private final HttpClient http = HttpClient.newHttpClient();
  private ServerCluster cluster;

  private String metrics;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster = ServerCluster.startSteady(3, directory);
  }

  /** Of a node of the cluster, and of a server with the features that the cluster lacks. */
  private String metrics() {
    if (metrics == null) {
      try (TestRegions regions = TestRegions.start("us-east-1", "eu-west-1")) {
        metrics = get(0, "metrics").body() + regions.get("us-east-1", "metrics");
      }
    }
    return metrics;
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private HttpResponse<String> get(int node, String path) {
    URI address = cluster.nodes().get(node).address().resolve("/_partita/" + path);
    try {
      return http.send(
          HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** A file of the project; tests run in the directory of their module. */
  private static String file(String name) throws IOException {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.exists(directory.resolve(name))) {
      directory = Objects.requireNonNull(directory.getParent(), name + " is nowhere above");
    }
    return Files.readString(directory.resolve(name));
  }

  private static Set<String> find(Pattern pattern, String text) {
    Set<String> found = new TreeSet<>();
    Matcher matcher = pattern.matcher(text);
    while (matcher.find()) {
      found.add(matcher.group(matcher.groupCount()));
    }
    return found;
  }

  @Test
  void thePageExplainsEveryMetricAndNoOther() throws IOException {
    Set<String> explained = new TreeSet<>();
    find(ROW, file("docs/reference/metrics.md"))
        .forEach(names -> explained.addAll(find(METRIC, names)));
    Set<String> declared = new TreeSet<>();
    Matcher declarations = DECLARED.matcher(metrics());
    while (declarations.find()) {
      declared.add(declarations.group(1));
    }
    assertEquals(declared, explained);
  }

  @Test
  void alertsAndDashboardUseMetricsThatExist() throws IOException {
    Set<String> samples = new TreeSet<>();
    Matcher declarations = DECLARED.matcher(metrics());
    while (declarations.find()) {
      samples.add(declarations.group(1));
      if (declarations.group(2).equals("histogram")) {
        samples.add(declarations.group(1) + "_bucket");
        samples.add(declarations.group(1) + "_count");
        samples.add(declarations.group(1) + "_sum");
      }
    }
    for (String name :
        new String[] {"deploy/prometheus/alerts.yml", "deploy/grafana/partita.json"}) {
      Set<String> used = find(METRIC, file(name));
      assertTrue(used.size() > 10, name + " uses only " + used);
      used.removeAll(samples);
      assertEquals(Set.of(), used, name);
    }
  }

  @Test
  void thePageOfOperationsExplainsEveryAlertAndNoOther() throws IOException {
    assertEquals(
        find(Pattern.compile("- alert: (\\w+)"), file("deploy/prometheus/alerts.yml")),
        find(
            Pattern.compile("^\\| `(Partita\\w+)`", Pattern.MULTILINE),
            file("docs/operate/monitoring.md")));
  }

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
  @Tag("slow")
  @Order(WITH_TABLE)
  void everyNodeReportsTheHeatOfAllAndCountsEachWriteOnce() throws IOException {
    try (RawClient writer = RawClient.ofCluster(cluster.nodes().getFirst().address())) {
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

  @Test
  @Tag("slow")
  @Order(WITH_KILLS)
  void aNodeWithoutAMajorityIsLiveButNotReady() {
    for (int node = 0; node < 3; node++) {
      int probed = node;
      Patience.await(
          "node " + node + " is ready", () -> get(probed, "health/ready").statusCode() == 200);
    }
    cluster.kill(0);
    cluster.kill(1);
    Patience.await("the last node is not ready", () -> get(2, "health/ready").statusCode() == 503);
    assertEquals(200, get(2, "health/live").statusCode());
    cluster.restart(0);
    Patience.await("two nodes are enough", () -> get(2, "health/ready").statusCode() == 200);
  }
}
