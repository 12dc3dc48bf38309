package dev.partita.cli.transfer;

import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Creates tables from their schemas and waits until they can be used. */
final class TableMaker {
  private static final long POLL_MILLIS = 200;

  private final PatientClient client;
  private final Consumer<String> report;

  /**
   * Creates a table maker.
   *
   * @param report receives a line for each table
   */
  TableMaker(PatientClient client, Consumer<String> report) {
    this.client = client;
    this.report = report;
  }

  /** Creates the missing tables. Existing ones are not changed. */
  void make(List<TableSchema> schemas) throws IOException, InterruptedException {
    for (TableSchema schema : schemas) {
      if (isThere(schema)) {
        report.accept("table " + schema.name() + " already exists");
        continue;
      }
      send("CreateTable", schema.request());
      while (!isActive(schema)) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      if (!schema.expiryAttribute().isEmpty()) {
        Map<String, Object> expiry =
            Map.of("AttributeName", schema.expiryAttribute(), "Enabled", true);
        send(
            "UpdateTimeToLive",
            new JsonTree(Map.of("TableName", schema.name(), "TimeToLiveSpecification", expiry)));
      }
      String without =
          schema.leftOut().isEmpty() ? "" : ", without " + String.join(", ", schema.leftOut());
      report.accept("table " + schema.name() + " made" + without);
    }
  }

  private boolean isThere(TableSchema schema) throws IOException, InterruptedException {
    try {
      describe(schema);
      return true;
    } catch (ApiException refused) {
      if (refused.type().equals("ResourceNotFoundException")) {
        return false;
      }
      throw refused;
    }
  }

  private boolean isActive(TableSchema schema) throws IOException, InterruptedException {
    return describe(schema).get("TableStatus").is("ACTIVE");
  }

  private JsonTree describe(TableSchema schema) throws IOException, InterruptedException {
    return send("DescribeTable", new JsonTree(Map.of("TableName", schema.name()))).get("Table");
  }

  private JsonTree send(String operation, JsonTree request)
      throws IOException, InterruptedException {
    return client.send(operation, request.json().getBytes(StandardCharsets.UTF_8));
  }
}
