package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of connections, open files and change logs. */
class ResourceMetricsTest {
  @AutoClose private LocalNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new LocalNode(NodeConfiguration.builder().dataDirectory(directory).replicationGroups(1));
  }

  /** NaN if the series is missing. */
  private double metric(String series) {
    return node.send(node.request("/_partita/metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findAny()
        .orElse(Double.NaN);
  }

  private void await(String series, DoublePredicate condition) throws InterruptedException {
    while (!condition.test(metric(series))) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
  }

  @Test
  void connectionsAndFilesAreCountedWithTheirLimits() throws Exception {
    assertEquals(1, metric("partita_http_connections"));
    URI address = node.request("/").build().uri();
    try (Socket _ = new Socket(address.getHost(), address.getPort())) {
      await("partita_http_connections", count -> count >= 2);
    }
    await("partita_http_connections", count -> count == 1);
    OpenFiles limit = OpenFiles.ofProcess();
    assertEquals(limit.connections(), metric("partita_http_connections_max"));
    assertEquals((double) limit.max(), metric("partita_open_files_max"));
    double open = metric("partita_open_files");
    assertTrue(open > 3 && open < limit.max(), "open files: " + open);
  }

  @Test
  void anUnreadStreamOfOneItemShowsItsBytes() throws Exception {
    node.call(
        200,
        "CreateTable",
        """
        {'TableName':'orders','BillingMode':'PAY_PER_REQUEST',
         'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
         'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
         'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}}
        """);
    while (!node.call(200, "DescribeTable", "{'TableName':'orders'}").contains("\"ACTIVE\"")) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    String series = "partita_table_change_bytes{table=\"orders\"}";
    assertEquals(Double.NaN, metric(series));
    for (int version = 0; version < 100; version++) {
      node.call(
          200,
          "PutItem",
          "{'TableName':'orders','Item':{'p':{'S':'a'},'v':{'S':'%d%s'}}}"
              .formatted(version, "x".repeat(10_000)));
    }
    double bytes = metric(series);
    assertTrue(bytes >= 10_000 && bytes < 5_000_000, "an estimate of 1 MB: " + bytes);
  }
}
