package dev.partita.inspect.code;

import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.remedy.Wire;
import dev.partita.model.AttributeType;
import dev.partita.model.KeyAttribute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A new global index, as what to add to the definition of its table.
 *
 * @param readUnits to provision; 0 for an on-demand table
 */
public record IndexCode(String table, Target index, long readUnits, long writeUnits) {
  /** The code by tool. */
  public Map<String, String> all() {
    Map<String, String> code = new LinkedHashMap<>();
    // CloudFormation and the CDK would resolve such a name, whatever its quoting.
    if (!Wire.json(index.definition()).matches(".*(\\{\\{resolve:|[$#]\\{Token\\[).*")) {
      code.put("CloudFormation", cloudFormation());
      code.put("CDK", cdk());
    }
    code.put("Terraform", terraform());
    code.put("CLI", cli());
    return code;
  }

  /** The request of UpdateTable that creates it. */
  public Map<String, Object> updateTable() {
    Map<String, Object> create = index.definition();
    if (readUnits > 0) {
      create.put(
          "ProvisionedThroughput",
          new TreeMap<>(Map.of("ReadCapacityUnits", readUnits, "WriteCapacityUnits", writeUnits)));
    }
    Map<String, Object> request = new LinkedHashMap<>();
    request.put("TableName", table);
    request.put("AttributeDefinitions", index.attributeDefinitions());
    request.put("GlobalSecondaryIndexUpdates", List.of(Map.of("Create", create)));
    return request;
  }

  private String cli() {
    return "aws dynamodb update-table --cli-input-json " + Literals.shell(updateTable()) + "\n";
  }

  private String each(Function<KeyAttribute, String> text) {
    return index.key().attributes().stream().map(text).collect(Collectors.joining());
  }

  private String included(String format, UnaryOperator<String> literal) {
    List<String> names = index.projection().nonKeyAttributes();
    return names.isEmpty()
        ? ""
        : format.formatted(names.stream().map(literal).collect(Collectors.joining(", ", "[", "]")));
  }

  private String capacity(String format) {
    return readUnits == 0 ? "" : format.formatted(readUnits, writeUnits);
  }

  private String cloudFormation() {
    return "AttributeDefinitions: # add those that are missing\n"
        + each(key ->
            "  - { AttributeName: %s, AttributeType: \"%s\" }\n"
                .formatted(Literals.python(key.name()), key.type()))
        + "GlobalSecondaryIndexes:\n  - IndexName: %s\n    KeySchema:\n"
            .formatted(Literals.python(index.index()))
        + each(key ->
            "      - { AttributeName: %s, KeyType: %s }\n"
                .formatted(Literals.python(key.name()), key.keyType()))
        + "    Projection:\n      ProjectionType: %s\n".formatted(index.projection().type())
        + included("      NonKeyAttributes: %s\n", Literals::python)
        + capacity(
            "    ProvisionedThroughput: { ReadCapacityUnits: %s, WriteCapacityUnits: %s }\n");
  }

  private boolean isSimple() {
    return index.key().partitionKeys().size() == 1 && index.key().sortKeys().size() <= 1;
  }

  private String cdk() {
    return "table.addGlobalSecondaryIndex({\n  indexName: %s,\n"
            .formatted(Literals.json(index.index()))
        + cdk("partitionKey", index.key().partitionKeys())
        + cdk("sortKey", index.key().sortKeys())
        + "  projectionType: dynamodb.ProjectionType.%s,\n".formatted(index.projection().type())
        + included("  nonKeyAttributes: %s,\n", Literals::json)
        + capacity("  readCapacity: %s,\n  writeCapacity: %s,\n")
        + "});\n";
  }

  private static String cdk(String member, List<KeyAttribute> keys) {
    String text =
        keys.stream()
            .map(key ->
                "{ name: %s, type: dynamodb.AttributeType.%s }"
                    .formatted(
                        Literals.json(key.name()),
                        key.type() == AttributeType.S
                            ? "STRING"
                            : key.type() == AttributeType.N ? "NUMBER" : "BINARY"))
            .collect(Collectors.joining(", "));
    if (keys.size() > 1) {
      return "  %ss: [%s],\n".formatted(member, text);
    }
    return keys.isEmpty() ? "" : "  %s: %s,\n".formatted(member, text);
  }

  /** Only recent providers have key_schema, which keys of several attributes need. */
  private String terraform() {
    return "# Add the attributes that are missing.\n"
        + each(key ->
            "attribute {\n  name = %s\n  type = \"%s\"\n}\n"
                .formatted(Literals.terraform(key.name()), key.type()))
        + "global_secondary_index {\n  name = %s\n".formatted(Literals.terraform(index.index()))
        + each(key ->
            isSimple()
                ? "  %s_key = %s\n"
                    .formatted(
                        key.keyType().name().toLowerCase(Locale.ROOT),
                        Literals.terraform(key.name()))
                : "  key_schema {\n    attribute_name = %s\n    key_type = \"%s\"\n  }\n"
                    .formatted(Literals.terraform(key.name()), key.keyType()))
        + "  projection_type = \"%s\"\n".formatted(index.projection().type())
        + included("  non_key_attributes = %s\n", Literals::terraform)
        + capacity("  read_capacity = %s\n  write_capacity = %s\n")
        + "}\n";
  }
}
