package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the tables of a CloudFormation, SAM or Serverless Framework template. */
final class Template {
  private static final String SIMPLE_TABLE = "AWS::Serverless::SimpleTable";
  private static final String GLOBAL_TABLE = "AWS::DynamoDB::GlobalTable";
  private static final Set<String> TABLE_TYPES =
      Set.of("AWS::DynamoDB::Table", GLOBAL_TABLE, SIMPLE_TABLE);
  private static final Pattern QUOTED_TYPE =
      Pattern.compile("\"(" + String.join("|", TABLE_TYPES) + ")\"");
  private static final Set<String> NESTED_STACKS =
      Set.of("AWS::CloudFormation::Stack", "AWS::Serverless::Application");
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

  static boolean isTable(JsonTree resource) {
    return TABLE_TYPES.contains(resource.get("Type").text());
  }

  /** How often a text has the type of a table as a JSON string. */
  static long countTables(String json) {
    return QUOTED_TYPE.matcher(json).results().count();
  }

  static List<TableSchema> read(JsonTree template, References references, Consumer<String> notes)
      throws IOException {
    List<TableSchema> tables = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Map.Entry<String, JsonTree> entry : references.expanded("Resources").entrySet()) {
      String id = entry.getKey();
      JsonTree resource = references.open(entry.getValue());
      refuseMisplacedTables(resource);
      refuseMisplacedTables(resource.get("Properties"));
      if (NESTED_STACKS.contains(resource.get("Type").text())) {
        notes.accept(
            "skipped the nested stack " + id + "; if it has tables, give its template too");
        continue;
      }
      if (!isTable(resource)) {
        requireNoTable(id, resource);
        others.add(id);
        continue;
      }
      JsonTree named = references.resolve(resource.get("Condition"));
      if (named.value() instanceof Unresolved open) {
        throw TableSettings.unresolved(id + ": Condition", open);
      }
      String condition = named.text();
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

  /** Throws if a member of a map other than Resources is a table. */
  static void refuseMisplacedTables(JsonTree map) throws IOException {
    for (Map.Entry<String, JsonTree> member : map.members().entrySet()) {
      if (isTable(member.getValue())) {
        throw new IOException(
            "table %s must be directly below Resources; check its indentation"
                .formatted(member.getKey()));
      }
    }
  }

  /** Throws unless a resource of another type is certain not to define a table. */
  private static void requireNoTable(String id, JsonTree resource) throws IOException {
    if (resource.value() instanceof Unresolved open) {
      throw TableSettings.unresolved(id, open);
    }
    if (resource.value() instanceof Loops.Open loop
        && TABLE_TYPES.stream().anyMatch(loop.fragment().json()::contains)) {
      throw TableSettings.unresolved(id, loop.collection());
    }
    if (id.equals("Fn::Transform") || resource.get("Fn::Transform").isThere()) {
      throw new IOException(
          "Fn::Transform is not evaluated and may define tables; use the output of"
              + " aws cloudformation get-template --template-stage Processed");
    }
    String type = resource.get("Type").text();
    JsonTree properties = resource.get("Properties");
    if (type.matches("(?i)\\s*(AWS::DynamoDB::(Global)?|AWS::Serverless::Simple)Table\\s*")
        || properties.get("KeySchema").isThere()
        || properties.get("keySchema").isThere()) {
      throw new IOException(
          "%s looks like a table, but has %s; the types of tables are %s"
              .formatted(
                  id, type.isEmpty() ? "no type" : "the type " + type, new TreeSet<>(TABLE_TYPES)));
    }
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
