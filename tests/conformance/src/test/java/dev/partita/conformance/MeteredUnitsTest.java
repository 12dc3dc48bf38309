package dev.partita.conformance;

import dev.partita.testing.comparison.HttpEndpoint;
import dev.partita.testing.comparison.MeteredRun;
import dev.partita.testing.reference.Bill;
import dev.partita.testing.reference.Bill.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.Datapoint;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.Statistic;

/**
 * The capacity metrics are exactly what random operations cost by the reference model. {@code
 * -Dpartita.rounds=...} sets the number of seeds.
 */
@Tag("slow")
class MeteredUnitsTest {
  private static final int OPERATIONS = 3_000;
  private static final int CLIENTS = 8;

  @Test
  void theMetricsAreExact(@TempDir Path directory) throws Exception {
    try (Server server = Server.start(directory, "--test-controls", "--replication-groups", "2");
        CloudWatchClient metrics = SdkClients.cloudWatch(server.address());
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      List<Future<?>> runs = new ArrayList<>();
      for (long seed : Seeds.rounds(Seeds.next("MeteredUnitsTest"))) {
        runs.add(clients.submit(() -> check(server, metrics, seed)));
      }
      for (Future<?> run : runs) {
        run.get();
      }
    }
  }

  private static void check(Server server, CloudWatchClient metrics, long seed) {
    HttpEndpoint endpoint = new HttpEndpoint(server.address(), "key", "secret");
    Bill bill = new MeteredRun(endpoint, "metered" + seed).run(seed, OPERATIONS);
    new Admin(server).control("shift-clock", "'By':'1m'");
    Patience.await(
        () -> "seed " + seed + ": " + differences(metrics, bill.units()),
        () -> differences(metrics, bill.units()).isEmpty());
  }

  /** What is counted wrongly, with its units by the model and by the metrics. */
  private static List<String> differences(
      CloudWatchClient metrics, SortedMap<Resource, Double> expected) {
    List<String> differences = new ArrayList<>();
    expected.forEach((resource, units) -> {
      double counted = sum(metrics, resource);
      if (counted != units) {
        differences.add(resource + ": " + units + ", not " + counted);
      }
    });
    return differences;
  }

  private static double sum(CloudWatchClient metrics, Resource resource) {
    List<Dimension> dimensions = new ArrayList<>();
    dimensions.add(dimension("TableName", resource.table()));
    if (!resource.index().isEmpty()) {
      dimensions.add(dimension("GlobalSecondaryIndexName", resource.index()));
    }
    Instant now = Instant.now();
    return metrics
        .getMetricStatistics(r ->
            r.namespace("AWS/DynamoDB")
                .metricName(
                    resource.isWrite() ? "ConsumedWriteCapacityUnits" : "ConsumedReadCapacityUnits")
                .dimensions(dimensions)
                .startTime(now.minus(Duration.ofHours(1)))
                .endTime(now.plus(Duration.ofDays(1)))
                .period(3_600)
                .statistics(Statistic.SUM))
        .datapoints()
        .stream()
        .mapToDouble(Datapoint::sum)
        .sum();
  }

  private static Dimension dimension(String name, String value) {
    return Dimension.builder().name(name).value(value).build();
  }
}
