package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What those who run a cluster rely on: its metrics, and its answers to probes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MonitoringTest {
  private static final Pattern METRIC = Pattern.compile("\\bpartita_[a-z_]+");
  private static final Pattern DECLARED = Pattern.compile("# TYPE (\\w+) (\\w+)");

  /** A row of a table begins with the names that it explains. */
  private static final Pattern ROW = Pattern.compile("^\\| (`partita_[^|]+)\\|", Pattern.MULTILINE);

  private final HttpClient http = HttpClient.newHttpClient();
  private ServerCluster cluster;

  /** Of a node of the cluster, and of a server with the features that the cluster lacks. */
  private String metrics;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster = ServerCluster.startSteady(3, directory);
    try (TestRegions regions = TestRegions.start("us-east-1", "eu-west-1")) {
      metrics = get(0, "metrics").body() + regions.get("us-east-1", "metrics");
    }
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
    Matcher declarations = DECLARED.matcher(metrics);
    while (declarations.find()) {
      declared.add(declarations.group(1));
    }
    assertEquals(declared, explained);
  }

  @Test
  void alertsAndDashboardUseMetricsThatExist() throws IOException {
    Set<String> samples = new TreeSet<>();
    Matcher declarations = DECLARED.matcher(metrics);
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

  @Test
  @Tag("slow")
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
    cluster.restart(1);
  }
}
