package dev.partita.engine.metadata;

import dev.partita.engine.index.SchemaFormat;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.SseType;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TableClass;
import dev.partita.model.api.WarmThroughput;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a {@link ReplicationRecord}, and of a {@link GlobalTable}, which also travels
 * between regions; see docs/internals/formats.md.
 */
public final class ReplicationFormat {

  private static final int VERSION = 1;

  /** An older region must refuse such a table: it would take a vector index for a global one. */
  private static final int VERSION_WITH_VECTORS = 2;

  private ReplicationFormat() {}

  static FieldWriter encode(ReplicationRecord replication) {
    return new FieldWriter()
        .nested(1, encode(replication.global()))
        .integer(2, replication.ownNumber())
        .integer(3, replication.filling() ? 1 : 0)
        .integer(4, replication.disassociationProtected() ? 1 : 0)
        .integer(5, replication.stop());
  }

  /** The fields of a global table. */
  public static FieldWriter encode(GlobalTable global) {
    boolean hasVectors =
        global.settings().globalIndexes().stream().anyMatch(index -> index.vector() != null);
    FieldWriter fields =
        new FieldWriter()
            .integer(1, hasVectors ? VERSION_WITH_VECTORS : VERSION)
            .text(2, global.id())
            .integer(3, global.term())
            .integer(4, global.epoch())
            .integer(5, global.nextNumber());
    global.members().forEach(member -> fields.nested(6, encode(member)));
    global.lost().forEach(number -> fields.integer(7, number));
    return fields.nested(8, encode(global.settings()));
  }

  private static FieldWriter encode(Member member) {
    ReplicaOverrides overrides = member.overrides();
    FieldWriter fields =
        new FieldWriter()
            .integer(1, member.number())
            .text(2, member.region())
            .text(3, member.status().name())
            .integer(4, member.source())
            .integer(5, member.added())
            .integer(6, member.partitions());
    addNumbers(fields, 7, overrides.readUnits());
    addNumbers(fields, 8, overrides.readMaxima());
    addText(fields, 9, overrides.tableClass());
    addText(fields, 10, overrides.kmsKey());
    return fields.text(11, member.tableUuid());
  }

  private static FieldWriter encode(SharedSettings settings) {
    FieldWriter fields = new FieldWriter();
    SchemaFormat.addKey(fields, 1, settings.key());
    settings.localIndexes().forEach(index -> fields.nested(2, SchemaFormat.encode(index)));
    settings.globalIndexes().forEach(index -> fields.nested(3, SchemaFormat.encode(index)));
    fields.text(4, settings.billingMode().name());
    new TreeMap<>(settings.capacities())
        .forEach((name, units) -> fields.nested(5, encode(units).text(1, name)));
    addText(fields, 6, settings.tableClass());
    addText(fields, 7, settings.sseType());
    addText(fields, 8, settings.timeToLiveAttribute());
    return fields.text(9, settings.stream().name());
  }

  private static FieldWriter encode(SharedSettings.Units units) {
    FieldWriter fields = new FieldWriter().integer(2, units.read()).integer(3, units.write());
    OnDemandThroughput onDemand = units.onDemand();
    if (onDemand != null) {
      fields.nested(
          4,
          TableRecordFormat.twoNumbers(
              onDemand.maxReadRequestUnits(), onDemand.maxWriteRequestUnits()));
    }
    WarmThroughput warm = units.warm();
    if (warm != null) {
      fields.nested(
          5, TableRecordFormat.twoNumbers(warm.readUnitsPerSecond(), warm.writeUnitsPerSecond()));
    }
    return fields;
  }

  private static void addNumbers(FieldWriter fields, int field, Map<String, Long> numbers) {
    new TreeMap<>(numbers)
        .forEach((name, number) ->
            fields.nested(field, new FieldWriter().text(1, name).integer(2, number)));
  }

  private static void addText(FieldWriter fields, int field, @Nullable Object value) {
    if (value != null) {
      fields.text(field, value instanceof Enum<?> constant ? constant.name() : value.toString());
    }
  }

  static ReplicationRecord replication(FieldReader fields) {
    return new ReplicationRecord(
        globalTable(fields.nested(1).getFirst()),
        (int) fields.integer(2, 0),
        fields.integer(3, 0) == 1,
        fields.integer(4, 1) == 1,
        fields.integer(5, 0));
  }

  /**
   * Reads what {@link #encode(GlobalTable)} wrote.
   *
   * @throws IllegalArgumentException if it has a version that this build cannot read
   */
  public static GlobalTable globalTable(FieldReader fields) {
    if (fields.integer(1, 0) != VERSION && fields.integer(1, 0) != VERSION_WITH_VECTORS) {
      throw new IllegalArgumentException(
          "the record of a global table has the unknown version " + fields.integer(1, 0));
    }
    return new GlobalTable(
        fields.text(2),
        fields.integer(3, 0),
        fields.integer(4, 0),
        (int) fields.integer(5, 0),
        fields.nested(6).stream().map(ReplicationFormat::member).toList(),
        fields.integers(7).stream().map(Long::intValue).toList(),
        settings(fields.nested(8).getFirst()));
  }

  private static Member member(FieldReader fields) {
    return new Member(
        (int) fields.integer(1, 0),
        fields.text(2),
        Member.Status.valueOf(fields.text(3)),
        (int) fields.integer(4, 0),
        fields.integer(5, 0),
        (int) fields.integer(6, 1),
        new ReplicaOverrides(
            numbers(fields, 7),
            numbers(fields, 8),
            fields.has(9) ? TableClass.valueOf(fields.text(9)) : null,
            fields.has(10) ? fields.text(10) : null),
        fields.has(11) ? fields.text(11) : "");
  }

  private static Map<String, Long> numbers(FieldReader fields, int field) {
    return fields.nested(field).stream()
        .collect(Collectors.toUnmodifiableMap(each -> each.text(1), each -> each.integer(2, 0)));
  }

  private static SharedSettings settings(FieldReader fields) {
    return new SharedSettings(
        SchemaFormat.key(fields, 1),
        fields.nested(2).stream().map(SchemaFormat::decode).toList(),
        fields.nested(3).stream().map(SchemaFormat::decode).toList(),
        BillingMode.valueOf(fields.text(4)),
        fields.nested(5).stream()
            .collect(Collectors.toUnmodifiableMap(each -> each.text(1), ReplicationFormat::units)),
        fields.has(6) ? TableClass.valueOf(fields.text(6)) : null,
        fields.has(7) ? SseType.valueOf(fields.text(7)) : null,
        fields.has(8) ? fields.text(8) : null,
        StreamViewType.valueOf(fields.text(9)));
  }

  private static SharedSettings.Units units(FieldReader fields) {
    return new SharedSettings.Units(
        fields.integer(2, 0),
        fields.integer(3, 0),
        fields.nested(4).stream()
            .map(bounds ->
                new OnDemandThroughput(
                    TableRecordFormat.number(bounds, 1), TableRecordFormat.number(bounds, 2)))
            .findFirst()
            .orElse(null),
        fields.nested(5).stream()
            .map(warm ->
                new WarmThroughput(
                    TableRecordFormat.number(warm, 1), TableRecordFormat.number(warm, 2)))
            .findFirst()
            .orElse(null));
  }
}
