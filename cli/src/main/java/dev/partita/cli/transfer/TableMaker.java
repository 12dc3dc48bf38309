package dev.partita.cli.transfer;

import dev.partita.base.retry.Backoff;
import dev.partita.cli.transfer.schema.TableSchema;
import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Creates tables from their schemas and waits until they can be used. */
final class TableMaker {
  private static final Backoff POLL = new Backoff(5, 200);

  /** AWS may not know a new table at first. This is about five minutes. */
  private static final int UNKNOWN_POLLS_MAX = 1_500;

  private static final String EXPIRY = "UpdateTimeToLive";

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
      if (!exists(schema.name()) && create(schema.request())) {
        configure(schema);
      } else {
        report.accept("table " + schema.name() + " already exists");
      }
    }
  }

  boolean exists(String table) throws IOException, InterruptedException {
    return find(table).isThere();
  }

  /** Sends CreateTable. Returns false if someone else has created the table meanwhile. */
  boolean create(JsonTree request) throws IOException, InterruptedException {
    try {
      client.send("CreateTable", request);
      return true;
    } catch (ApiException refused) {
      if (refused.type().equals("ResourceInUseException")) {
        return false;
      }
      throw new IOException(
          "failed to create table %s: %s"
              .formatted(request.get("TableName").text(), refused.getMessage()),
          refused);
    }
  }

  /** Applies the settings that CreateTable lacks. May be repeated. */
  void configure(TableSchema schema) throws IOException, InterruptedException {
    JsonTree arn = awaitActive(schema.name()).get("TableArn");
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
        } else if (!expires(schema.name())) {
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

  private boolean expires(String table) throws IOException, InterruptedException {
    return client
        .send("DescribeTimeToLive", new JsonTree(Map.of("TableName", table)))
        .get("TimeToLiveDescription")
        .get("TimeToLiveStatus")
        .text()
        .startsWith("ENABL");
  }

  /** Returns the description of the active table. */
  private JsonTree awaitActive(String table) throws IOException, InterruptedException {
    int unknown = 0;
    long pauseMillis = POLL.initialMillis();
    JsonTree found = find(table);
    for (; !found.get("TableStatus").is("ACTIVE"); found = find(table)) {
      if (!found.isThere() && ++unknown > UNKNOWN_POLLS_MAX) {
        throw new IOException("table " + table + " was created, but does not appear");
      }
      TimeUnit.MILLISECONDS.sleep(pauseMillis);
      pauseMillis = POLL.nextMillis(pauseMillis);
    }
    return found;
  }

  /** The description of a table; without a value if it does not exist. */
  JsonTree find(String table) throws IOException, InterruptedException {
    try {
      return client.describe(table);
    } catch (ApiException refused) {
      if (refused.type().equals("ResourceNotFoundException")) {
        return new JsonTree(null);
      }
      throw refused;
    }
  }
}
