package dev.partita.engine.metadata;

import dev.partita.engine.index.SchemaFormat;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.ContributorInsightsMode;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.SseType;
import dev.partita.model.api.TableClass;
import dev.partita.model.api.TableStatus;
import dev.partita.model.api.WarmThroughput;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table's own record, without its partitions, its version and the positions of backfills, which
 * {@link TableRecords} has; the field numbers are listed in docs/internals/formats.md.
 */
final class TableRecordFormat {
  private TableRecordFormat() {}

  static byte[] encode(TableDescriptor table) {
    FieldWriter fields =
        new FieldWriter()
            .text(1, table.name())
            .integer(2, table.tableId())
            .text(3, table.uuid())
            .text(4, table.status().name())
            .integer(5, table.schemaVersion())
            .integer(6, table.created());
    SchemaFormat.addKey(fields, 7, table.keySchema());
    fields.nested(8, settings(table.settings()));
    addTags(fields, 9, table.tags());
    DerivedDataFormat.add(fields, table.derived());
    return ResourcePolicy.add(fields, 23, table.policy()).toRecord();
  }

  static FieldWriter addTags(FieldWriter fields, int field, Map<String, String> tags) {
    tags.forEach(
        (key, value) -> fields.nested(field, new FieldWriter().text(1, key).text(2, value)));
    return fields;
  }

  static Map<String, String> tags(FieldReader fields, int field) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (FieldReader tag : fields.nested(field)) {
      tags.put(tag.text(1), tag.text(2));
    }
    return tags;
  }

  private static FieldWriter settings(TableSettings settings) {
    FieldWriter fields =
        new FieldWriter()
            .text(1, settings.billingMode().name())
            .integer(2, settings.readCapacityUnits())
            .integer(3, settings.writeCapacityUnits())
            .integer(4, settings.changes().lastIncrease())
            .integer(5, settings.changes().lastDecrease())
            .integer(9, settings.tableClassUpdated())
            .integer(12, settings.deletionProtectionEnabled() ? 1 : 0);
    settings.toOnDemand().forEach(time -> fields.integer(6, time));
    settings.classChanges().forEach(time -> fields.integer(16, time));
    fields.integer(14, settings.changes().decreases());
    settings
        .insights()
        .forEach((index, insights) ->
            fields.nested(
                15,
                new FieldWriter()
                    .text(1, index)
                    .text(2, insights.mode().name())
                    .integer(3, insights.since())));
    if (settings.onDemandThroughput() != null) {
      fields.nested(
          7,
          twoNumbers(
              settings.onDemandThroughput().maxReadRequestUnits(),
              settings.onDemandThroughput().maxWriteRequestUnits()));
    }
    if (settings.tableClass() != null) {
      fields.text(8, settings.tableClass().name());
    }
    if (settings.sseType() != null) {
      fields.text(10, settings.sseType().name());
    }
    if (settings.kmsMasterKeyArn() != null) {
      fields.text(11, settings.kmsMasterKeyArn());
    }
    if (settings.warmThroughput() != null) {
      fields.nested(
          13,
          twoNumbers(
              settings.warmThroughput().readUnitsPerSecond(),
              settings.warmThroughput().writeUnitsPerSecond()));
    }
    return fields;
  }

  static FieldWriter twoNumbers(@Nullable Long first, @Nullable Long second) {
    FieldWriter fields = new FieldWriter();
    if (first != null) {
      fields.integer(1, first);
    }
    if (second != null) {
      fields.integer(2, second);
    }
    return fields;
  }

  /**
   * Reads what {@link #encode} made.
   *
   * @param others the content of the table's other records
   */
  static TableDescriptor decode(byte[] record, TableRecords others) {
    FieldReader fields = FieldReader.ofRecord(record);
    int tableId = (int) fields.integer(2, 0);
    return new TableDescriptor(
        fields.text(1),
        fields.text(3),
        TableStatus.valueOf(fields.text(4)),
        fields.integer(5, 0),
        fields.integer(6, 0),
        SchemaFormat.key(fields, 7),
        settings(fields.nested(8).getFirst()),
        tags(fields, 9),
        others.partitionMap(tableId),
        DerivedDataFormat.read(fields, tableId, others),
        others.version(tableId),
        ResourcePolicy.read(fields, 23));
  }

  private static TableSettings settings(FieldReader fields) {
    return new TableSettings(
        BillingMode.valueOf(fields.text(1)),
        fields.integer(2, 0),
        fields.integer(3, 0),
        new ThroughputChanges(
            fields.integer(4, 0), fields.integer(5, 0), (int) fields.integer(14, 0)),
        fields.integers(6).stream().filter(time -> time != 0).toList(),
        fields.nested(7).stream()
            .map(numbers -> new OnDemandThroughput(number(numbers, 1), number(numbers, 2)))
            .findFirst()
            .orElse(null),
        fields.nested(13).stream()
            .map(numbers -> new WarmThroughput(number(numbers, 1), number(numbers, 2)))
            .findFirst()
            .orElse(null),
        fields.has(8) ? TableClass.valueOf(fields.text(8)) : null,
        fields.integer(9, 0),
        fields.has(10) ? SseType.valueOf(fields.text(10)) : null,
        fields.has(11) ? fields.text(11) : null,
        fields.integer(12, 0) == 1,
        insights(fields),
        fields.integers(16));
  }

  private static Map<String, ContributorInsights> insights(FieldReader fields) {
    Map<String, ContributorInsights> insights = new HashMap<>();
    for (FieldReader one : fields.nested(15)) {
      insights.put(
          one.text(1),
          new ContributorInsights(ContributorInsightsMode.valueOf(one.text(2)), one.integer(3, 0)));
    }
    return Map.copyOf(insights);
  }

  static @Nullable Long number(FieldReader fields, int field) {
    return fields.has(field) ? fields.integer(field, 0) : null;
  }
}
