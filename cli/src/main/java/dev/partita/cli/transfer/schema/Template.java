package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the tables of a CloudFormation, SAM or Serverless Framework template. */
final class Template {
  private static final String SIMPLE_TABLE = "AWS::Serverless::SimpleTable";
  private static final String GLOBAL_TABLE = "AWS::DynamoDB::GlobalTable";
  private static final Set<String> TABLE_TYPES =
      Set.of("AWS::DynamoDB::Table", GLOBAL_TABLE, SIMPLE_TABLE);
  private static final Set<String> STRUCTURE =
      Set.of("Type", "Properties", "Condition", "DependsOn", "Metadata");

  /** Settings of a table that a global table has for each replica. */
  private static final Set<String> OF_REPLICA =
      Set.of(
          "ContributorInsightsSpecification",
          "DeletionProtectionEnabled",
          "PointInTimeRecoverySpecification",
          "ResourcePolicy",
          "TableClass",
          "Tags");

  private Template() {}

  static boolean isOne(JsonTree document) {
    return document.get("Resources").isThere() || document.get("resources").isThere();
  }

  static List<TableSchema> read(JsonTree template, References references, Consumer<String> notes)
      throws IOException {
    List<TableSchema> tables = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Map.Entry<String, JsonTree> entry : resources(template, others).entrySet()) {
      String id = entry.getKey();
      JsonTree resource = entry.getValue();
      if (!TABLE_TYPES.contains(resource.get("Type").text())) {
        others.add(resource.value() instanceof String reference ? id + " " + reference : id);
        continue;
      }
      String condition = resource.get("Condition").text();
      Object holds = condition.isEmpty() ? true : references.condition(condition);
      if (holds instanceof Unresolved open) {
        throw TableSettings.unresolved(id + ": Condition", open);
      } else if (holds.equals(true)) {
        tables.add(table(id, resource, template, references));
      } else {
        notes.accept("skipped " + id + ": its condition " + condition + " is false");
      }
    }
    if (!others.isEmpty()) {
      notes.accept(
          "skipped resources that are not table definitions: " + String.join(", ", others));
    }
    return tables;
  }

  /** The Serverless Framework also has lists of sections, and references to other files. */
  private static Map<String, JsonTree> resources(JsonTree template, List<String> skipped) {
    List<JsonTree> sections = new ArrayList<>(template.get("resources").elements());
    sections.addAll(List.of(template, template.get("resources")));
    Map<String, JsonTree> resources = new LinkedHashMap<>();
    for (JsonTree section : sections) {
      resources.putAll(section.get("Resources").members());
      for (JsonTree part : List.of(section, section.get("Resources"))) {
        if (part.value() instanceof String reference) {
          skipped.add(reference);
        }
      }
    }
    return resources;
  }

  private static TableSchema table(
      String id, JsonTree resource, JsonTree template, References references) throws IOException {
    boolean simple = resource.get("Type").is(SIMPLE_TABLE);
    Map<String, @Nullable Object> table = new LinkedHashMap<>();
    JsonTree globals = simple ? template.get("Globals").get("SimpleTable") : new JsonTree(null);
    for (JsonTree source : List.of(globals, resource.get("Properties"))) {
      JsonTree properties = references.resolve(source);
      if (properties.value() instanceof Unresolved open) {
        throw TableSettings.unresolved(id + ": Properties", open);
      }
      properties.members().forEach((name, value) -> table.put(name, value.value()));
    }
    // CloudFormation would generate a name.
    table.putIfAbsent("TableName", id);
    if (simple) {
      addKey(id, new JsonTree(table.remove("PrimaryKey")), table);
    }
    List<String> skipped = new ArrayList<>(resource.members().keySet());
    skipped.removeAll(STRUCTURE);
    // A provisioned global table has only auto scaling settings, and no fixed throughput.
    if (resource.get("Type").is(GLOBAL_TABLE) && table.remove("BillingMode", "PROVISIONED")) {
      skipped.add("BillingMode (the table is on demand)");
    }
    if (resource.get("Type").is(GLOBAL_TABLE)) {
      addReplicaSettings(table, skipped);
    }
    return TableSettings.read(id, new JsonTree(table), skipped);
  }

  /** The table is made in one region, with the settings on which all replicas agree. */
  private static void addReplicaSettings(
      Map<String, @Nullable Object> table, List<String> skipped) {
    List<JsonTree> replicas = new JsonTree(table.get("Replicas")).elements();
    if (replicas.isEmpty() || replicas.stream().anyMatch(replica -> replica.members().isEmpty())) {
      return;
    }
    table.remove("Replicas");
    if (replicas.size() > 1) {
      skipped.add("Replicas (the table is made in one region)");
    }
    Set<String> names = new LinkedHashSet<>();
    replicas.forEach(replica -> names.addAll(replica.members().keySet()));
    names.remove("Region");
    for (String name : names) {
      JsonTree value = replicas.getFirst().get(name);
      if (!OF_REPLICA.contains(name) || table.containsKey(name)) {
        skipped.add("Replicas." + name);
      } else if (replicas.stream().allMatch(replica -> replica.get(name).equals(value))) {
        table.put(name, value.value());
      } else {
        skipped.add("Replicas." + name + " (the replicas differ)");
      }
    }
  }

  /** The key of a SimpleTable is the string {@code id} by default. */
  private static void addKey(String id, JsonTree key, Map<String, @Nullable Object> table)
      throws IOException {
    Unresolved open = Unresolved.in(key).orElse(null);
    if (open != null) {
      throw TableSettings.unresolved(id + ": PrimaryKey", open);
    }
    String name = key.isThere() ? key.get("Name").text() : "id";
    String type =
        switch (key.isThere() ? key.get("Type").text() : "String") {
          case "String" -> "S";
          case "Number" -> "N";
          case "Binary" -> "B";
          default ->
              throw new IOException(id + ": PrimaryKey.Type must be String, Number or Binary");
        };
    table.put("KeySchema", List.of(Map.of("AttributeName", name, "KeyType", "HASH")));
    table.put(
        "AttributeDefinitions", List.of(Map.of("AttributeName", name, "AttributeType", type)));
  }
}
