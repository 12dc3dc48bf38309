package dev.partita.cli.transfer;

import dev.partita.cli.transfer.schema.Protection;
import dev.partita.cli.transfer.schema.TableSchema;
import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import dev.partita.client.bulk.PatientClient;
import dev.partita.client.bulk.Tables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates tables from their schemas and waits until they can be used. */
final class TableMaker {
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

  /** Creates the missing tables, unless an existing one differs from its schema. */
  void make(List<TableSchema> schemas) throws IOException, InterruptedException {
    List<TableSchema> missing = new ArrayList<>();
    for (TableSchema schema : schemas) {
      JsonTree described = tables.find(schema.name());
      if (described.isThere()) {
        keep(schema, described);
      } else {
        missing.add(schema);
      }
    }
    for (TableSchema schema : missing) {
      if (tables.create(schema.request())) {
        configure(schema);
      } else {
        keep(schema, tables.awaitActive(schema.name()));
      }
    }
  }

  /** Throws if an existing table has other keys or indexes than its schema. */
  static void requireShape(TableSchema schema, JsonTree described) throws IOException {
    List<SchemaDifference> differences = SchemaDifference.between(described, schema.request());
    if (!differences.isEmpty()) {
      throw new IOException(
          ("table %s exists with other keys or indexes: %s; change the schema, or update or delete"
                  + " the table")
              .formatted(
                  schema.name(),
                  String.join("; ", differences.stream().map(SchemaDifference::text).toList())));
    }
  }

  /** Accepts an existing table if it has the keys, indexes and protections of its schema. */
  void keep(TableSchema schema, JsonTree described) throws IOException, InterruptedException {
    requireShape(schema, described);
    for (Protection protection : Protection.values()) {
      if (protection.isIn(schema) && !has(described, protection, schema)) {
        throw new IOException(
            "table %s exists without the %s of its schema; update the table, or %s"
                .formatted(schema.name(), protection.setting(), protection.remedy(schema.name())));
      }
    }
    report.accept("table " + schema.name() + " already exists");
  }

  private boolean has(JsonTree described, Protection protection, TableSchema schema)
      throws IOException, InterruptedException {
    JsonTree update = new JsonTree(schema.updates().get(protection.source()));
    return switch (protection) {
      case TIME_TO_LIVE ->
          update
              .get("TimeToLiveSpecification")
              .get("AttributeName")
              .is(tables.expiryAttribute(schema.name()));
      case RECOVERY -> {
        JsonTree present = new TableExtras(client, described).recovery();
        JsonTree days = present.get("RecoveryPeriodInDays");
        JsonTree wanted =
            update.get("PointInTimeRecoverySpecification").get("RecoveryPeriodInDays");
        yield present.isThere()
            && (!days.isThere() || days.number().compareTo(wanted.number()) >= 0);
      }
      case POLICY -> {
        JsonTree present = new TableExtras(client, described).policy();
        yield present.isThere()
            && statements(present).containsAll(statements(update.get("Policy")));
      }
      case DELETION -> described.get(protection.source()).is("true");
      case ENCRYPTION ->
          described.get("SSEDescription").get("Status").text().matches("ENABL.*|UPDATING");
      case STREAM -> {
        JsonTree present = described.get(protection.source());
        JsonTree wanted = schema.request().get(protection.source());
        yield present.get("StreamEnabled").is("true")
            && present.get("StreamViewType").is(wanted.get("StreamViewType").text());
      }
    };
  }

  private static List<JsonTree> statements(JsonTree policy) throws IOException {
    JsonTree statement =
        JsonTree.parse(policy.text().getBytes(StandardCharsets.UTF_8)).get("Statement");
    return statement.value() instanceof List<?> ? statement.elements() : List.of(statement);
  }

  boolean exists(String table) throws IOException, InterruptedException {
    return tables.find(table).isThere();
  }

  /** Applies the settings that CreateTable lacks. May be repeated. */
  void configure(TableSchema schema) throws IOException, InterruptedException {
    JsonTree described = tables.awaitActive(schema.name());
    List<String> skipped = new ArrayList<>(schema.skipped());
    for (Map.Entry<String, JsonTree> update : schema.updates().entrySet()) {
      String operation = update.getKey();
      JsonTree request = update.getValue();
      if (operation.equals("PutResourcePolicy")) {
        Map<String, Object> members = new LinkedHashMap<>(request.members());
        members.put("ResourceArn", described.get("TableArn"));
        request = new JsonTree(members);
      }
      try {
        client.send(operation, request);
      } catch (ApiException refused) {
        Protection protection =
            Stream.of(Protection.values())
                .filter(one -> one.source().equals(operation))
                .findFirst()
                .orElse(null);
        if (protection == null) {
          skipped.add(operation.replaceFirst("^Update", "") + " (" + refused.getMessage() + ")");
        } else if (protection != Protection.TIME_TO_LIVE || !has(described, protection, schema)) {
          // Only UpdateTimeToLive fails if it is repeated.
          throw new IOException(
              "table %s was made, but without %s: %s; correct that, or %s"
                  .formatted(
                      schema.name(),
                      protection.setting(),
                      refused.getMessage(),
                      protection.remedy(schema.name())),
              refused);
        }
      }
    }
    String without = skipped.isEmpty() ? "" : ", without " + String.join(", ", skipped);
    report.accept("table " + schema.name() + " made" + without);
  }
}
