package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates the shipped alert rules on scraped metrics, with promtool. */
final class AlertRules {
  /** The alerts that explain failing requests. Others may still fire for an earlier fault. */
  private static final String OF_OUTAGES =
      "Partita(NodeDown|NoLeader|Errors|DiskFull|ReplicaFenced|ReplicaBehind|WritesStalled"
          + "|NodesDisconnected|DeletionPaused|DeletionHeld)";

  private static final Path RULES =
      Path.of("../../deploy/prometheus/alerts.yml").toAbsolutePath().normalize();
  private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (-?[0-9]\\S*)$");

  /** The longest of these rules waits five minutes, after one for its first rate. */
  private static final String TEST =
      """
      rule_files: ['%s']
      tests:
        - interval: 1m
          promql_expr_test:
            - expr: count(ALERTS{alertstate="firing",alertname=~"%s"}) > bool 0
              eval_time: 6m
              exp_samples: [{labels: '{}', value: 1}]
          input_series:
      """
          .formatted(RULES, OF_OUTAGES);

  private final Path file;
  private final String rules;

  AlertRules(Path scratch) throws IOException {
    file = scratch.resolve("alert-test.yml");
    rules = Files.readString(RULES);
  }

  /** Whether promtool is installed, as it must be in CI. */
  static boolean isAvailable() {
    boolean isFound = LoopbackServer.find("promtool").isPresent();
    assertTrue(isFound || !"true".equals(System.getenv("CI")), "CI needs promtool");
    return isFound;
  }

  /**
   * Whether an alert fires if gauges keep their values and counters keep growing. Each list has the
   * metrics of every node, empty for a failed scrape.
   */
  boolean wouldFire(List<String> earlier, List<String> latest)
      throws IOException, InterruptedException {
    Map<String, Double> before = samples(earlier);
    StringBuilder test = new StringBuilder(TEST);
    samples(latest)
        .forEach((series, value) -> {
          boolean isCounter = series.contains("_total{") || series.contains("_count{");
          double growth = isCounter ? Math.max(0, value - before.getOrDefault(series, value)) : 0;
          test.append(
              "      - {series: '%s', values: '%s+%sx6'}\n".formatted(series, value, growth));
        });
    Files.writeString(file, test);
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    boolean fires = promtool.waitFor() == 0;
    assertTrue(fires || output.contains("got: nil"), output);
    return fires;
  }

  private Map<String, Double> samples(List<String> scrapes) {
    Map<String, Double> samples = new TreeMap<>();
    for (int node = 0; node < scrapes.size(); node++) {
      String target = "{job=\"partita\",instance=\"" + Control.name(node) + "\"";
      samples.put("up" + target + "}", scrapes.get(node).isEmpty() ? 0.0 : 1.0);
      Matcher sample = SAMPLE.matcher(scrapes.get(node));
      while (sample.find()) {
        if (rules.contains(sample.group(1))) {
          String labels = sample.group(2) == null ? "" : "," + sample.group(2);
          samples.put(sample.group(1) + target + labels + "}", Double.valueOf(sample.group(3)));
        }
      }
    }
    return samples;
  }
}
