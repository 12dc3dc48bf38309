package dev.partita.engine.metadata;

import dev.partita.engine.index.SchemaFormat;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TimeToLiveStatus;
import dev.partita.model.api.WarmThroughput;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Indexes, streams and time to live in the record of a table; see docs/internals/formats.md. */
final class DerivedDataFormat {
  private static final int LOCAL_INDEX = 11;
  private static final int GLOBAL_INDEX = 12;
  private static final int STREAM = 13;
  private static final int TIME_TO_LIVE = 14;
  private static final int SUBSCRIPTION = 20;
  private static final int LOAD = 21;
  private static final int REPLICATION = 22;
  private static final int VECTOR_INDEX = 24;

  private DerivedDataFormat() {}

  static void add(FieldWriter fields, DerivedData derived) {
    for (Index index : derived.indexes()) {
      switch (index) {
        case LocalIndex local ->
            fields.nested(LOCAL_INDEX, SchemaFormat.encode(local.definition()));
        case GlobalIndex global -> fields.nested(GLOBAL_INDEX, encode(global));
        case VectorIndex vector -> fields.nested(VECTOR_INDEX, withStatus(vector));
      }
    }
    for (StreamDescriptor stream : derived.streams()) {
      FieldWriter ofStream =
          new FieldWriter()
              .integer(1, stream.streamId())
              .text(2, stream.label())
              .text(3, stream.viewType().name())
              .integer(4, stream.created())
              .integer(5, stream.disabled());
      TableRecordFormat.addTags(ofStream, 6, stream.tags());
      fields.nested(STREAM, ResourcePolicy.add(ofStream, 7, stream.policy()));
    }
    derived.subscriptions().forEach(each -> fields.nested(SUBSCRIPTION, each.encode()));
    if (derived.load() != null) {
      fields.nested(LOAD, derived.load().encode());
    }
    if (derived.replication() != null) {
      fields.nested(REPLICATION, ReplicationFormat.encode(derived.replication()));
    }
    TimeToLive timeToLive = derived.timeToLive();
    if (timeToLive != null) {
      fields.nested(
          TIME_TO_LIVE,
          new FieldWriter()
              .text(1, timeToLive.attribute())
              .text(2, timeToLive.status().name())
              .integer(3, timeToLive.changed()));
    }
  }

  private static FieldWriter withStatus(PropagatedIndex index) {
    return SchemaFormat.encode(index.definition())
        .text(10, index.status().name())
        .integer(11, index.backfilling() ? 1 : 0);
  }

  private static FieldWriter encode(GlobalIndex index) {
    FieldWriter fields =
        withStatus(index)
            .integer(12, index.readCapacityUnits())
            .integer(13, index.writeCapacityUnits())
            .integer(14, index.changes().lastIncrease())
            .integer(15, index.changes().lastDecrease())
            .integer(18, index.changes().decreases());
    if (index.onDemandThroughput() != null) {
      fields.nested(
          16,
          TableRecordFormat.twoNumbers(
              index.onDemandThroughput().maxReadRequestUnits(),
              index.onDemandThroughput().maxWriteRequestUnits()));
    }
    if (index.warmThroughput() != null) {
      fields.nested(
          17,
          TableRecordFormat.twoNumbers(
              index.warmThroughput().readUnitsPerSecond(),
              index.warmThroughput().writeUnitsPerSecond()));
    }
    return fields;
  }

  static DerivedData read(FieldReader fields, int tableId, TableRecords others) {
    List<Index> indexes = new ArrayList<>();
    for (FieldReader index : fields.nested(LOCAL_INDEX)) {
      indexes.add(new LocalIndex(SchemaFormat.decode(index)));
    }
    for (FieldReader index : fields.nested(GLOBAL_INDEX)) {
      indexes.add(globalIndex(index, others));
    }
    for (FieldReader index : fields.nested(VECTOR_INDEX)) {
      var definition = SchemaFormat.decode(index);
      indexes.add(
          new VectorIndex(
              definition,
              IndexStatus.valueOf(index.text(10)),
              index.integer(11, 0) == 1,
              others.partitionMap(definition.number())));
    }
    // The order of creation, which the order of the fields does not show across kinds.
    indexes.sort(
        Comparator.comparingInt(index -> index instanceof PropagatedIndex own ? own.number() : 0));
    return new DerivedData(
        List.copyOf(indexes),
        fields.nested(STREAM).stream()
            .map(stream ->
                new StreamDescriptor(
                    stream.integer(1, 0),
                    stream.text(2),
                    StreamViewType.valueOf(stream.text(3)),
                    stream.integer(4, 0),
                    stream.integer(5, 0),
                    TableRecordFormat.tags(stream, 6),
                    ResourcePolicy.read(stream, 7)))
            .toList(),
        fields.nested(TIME_TO_LIVE).stream()
            .map(timeToLive ->
                new TimeToLive(
                    timeToLive.text(1),
                    TimeToLiveStatus.valueOf(timeToLive.text(2)),
                    timeToLive.integer(3, 0)))
            .findFirst()
            .orElse(null),
        others.backfills(tableId),
        fields.nested(SUBSCRIPTION).stream().map(Subscription::decode).toList(),
        fields.nested(LOAD).stream().map(TableLoad::decode).findFirst().orElse(null),
        fields.has(REPLICATION)
            ? ReplicationFormat.replication(fields.nested(REPLICATION).getFirst())
            : null);
  }

  private static GlobalIndex globalIndex(FieldReader fields, TableRecords others) {
    var definition = SchemaFormat.decode(fields);
    return new GlobalIndex(
        definition,
        IndexStatus.valueOf(fields.text(10)),
        fields.integer(11, 0) == 1,
        fields.integer(12, 0),
        fields.integer(13, 0),
        new ThroughputChanges(
            fields.integer(14, 0), fields.integer(15, 0), (int) fields.integer(18, 0)),
        fields.nested(16).stream()
            .map(bounds ->
                new OnDemandThroughput(
                    TableRecordFormat.number(bounds, 1), TableRecordFormat.number(bounds, 2)))
            .findFirst()
            .orElse(null),
        fields.nested(17).stream()
            .map(units ->
                new WarmThroughput(
                    TableRecordFormat.number(units, 1), TableRecordFormat.number(units, 2)))
            .findFirst()
            .orElse(null),
        others.partitionMap(definition.number()));
  }
}
