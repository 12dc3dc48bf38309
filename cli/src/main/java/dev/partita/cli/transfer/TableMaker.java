package dev.partita.cli.transfer;

import dev.partita.cli.transfer.schema.TableSchema;
import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import dev.partita.client.bulk.PatientClient;
import dev.partita.client.bulk.Tables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Creates tables from their schemas and waits until they can be used. */
final class TableMaker {
  private static final String EXPIRY = "UpdateTimeToLive";

  private final PatientClient client;
  private final Tables tables;
  private final Consumer<String> report;

  /**
   * Creates a table maker.
   *
   * @param report receives a line for each table
   */
  TableMaker(PatientClient client, Consumer<String> report) {
    this.client = client;
    this.tables = new Tables(client);
    this.report = report;
  }

  /** Creates the missing tables. Existing ones are not changed. */
  void make(List<TableSchema> schemas) throws IOException, InterruptedException {
    for (TableSchema schema : schemas) {
      if (!exists(schema.name()) && tables.create(schema.request())) {
        configure(schema);
      } else {
        report.accept("table " + schema.name() + " already exists");
      }
    }
  }

  boolean exists(String table) throws IOException, InterruptedException {
    return tables.find(table).isThere();
  }

  /** Applies the settings that CreateTable lacks. May be repeated. */
  void configure(TableSchema schema) throws IOException, InterruptedException {
    JsonTree arn = tables.awaitActive(schema.name()).get("TableArn");
    List<String> skipped = new ArrayList<>(schema.skipped());
    for (Map.Entry<String, JsonTree> update : schema.updates().entrySet()) {
      String operation = update.getKey();
      JsonTree request = update.getValue();
      if (operation.equals("PutResourcePolicy")) {
        Map<String, Object> members = new LinkedHashMap<>(request.members());
        members.put("ResourceArn", arn);
        request = new JsonTree(members);
      }
      try {
        client.send(operation, request);
      } catch (ApiException refused) {
        if (!operation.equals(EXPIRY)) {
          skipped.add(
              operation.replaceFirst("^(Update|Put)", "") + " (" + refused.getMessage() + ")");
        } else if (tables.expiryAttribute(schema.name()).isEmpty()) {
          throw new IOException(
              "table %s was made, but without time to live: %s"
                  .formatted(schema.name(), refused.getMessage()),
              refused);
        }
      }
    }
    String without = skipped.isEmpty() ? "" : ", without " + String.join(", ", skipped);
    report.accept("table " + schema.name() + " made" + without);
  }
}
