package dev.partita.backup.transfer.imports;

import dev.partita.engine.operation.table.IndexMembers;
import dev.partita.engine.operation.table.TableMembers;
import dev.partita.engine.operation.table.VectorIndexMembers;
import dev.partita.engine.operation.table.schema.CreateTableRequest;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.AttributeDefinition;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.GlobalSecondaryIndex;
import dev.partita.model.api.KeySchemaElement;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.ProvisionedThroughput;
import dev.partita.model.api.SseSpecification;
import dev.partita.model.api.WarmThroughput;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Binds TableCreationParameters, and describes them as they were sent. */
final class CreationParameters {
  private CreationParameters() {}

  static StructureBinding<CreateTableRequest> bind(Slots slots) {
    Slot<String> name = slots.string("TableName");
    var definitions = slots.list("AttributeDefinitions", TableMembers::definition);
    var keys = slots.list("KeySchema", TableMembers::keyElement);
    var indexes = slots.list("GlobalSecondaryIndexes", IndexMembers::global);
    var mode = slots.enumeration("BillingMode", BillingMode.values());
    var provisioned = slots.structure("ProvisionedThroughput", TableMembers::provisioned);
    var onDemand = slots.structure("OnDemandThroughput", TableMembers::onDemand);
    var encryption = slots.structure("SSESpecification", TableMembers::encryption);
    var vectors = slots.list("VectorIndexes", VectorIndexMembers::specification);
    return input ->
        new CreateTableRequest(
            name.require(input),
            definitions.get(input),
            keys.get(input),
            null,
            indexes.get(input),
            mode.get(input),
            provisioned.get(input),
            null,
            encryption.get(input),
            null,
            null,
            null,
            null,
            onDemand.get(input),
            null,
            vectors.get(input));
  }

  static AnswerMembers describe(CreateTableRequest table) {
    AnswerMembers members =
        new AnswerMembers()
            .add("TableName", table.tableName())
            .addStructures(
                "AttributeDefinitions",
                each(table.attributeDefinitions(), CreationParameters::definition))
            .addStructures("KeySchema", each(table.keySchema(), CreationParameters::key))
            .add("BillingMode", table.billingMode())
            .addStructures(
                "GlobalSecondaryIndexes",
                each(table.globalSecondaryIndexes(), CreationParameters::index))
            .addStructures(
                "VectorIndexes", each(table.vectorIndexes(), VectorIndexMembers::describe));
    SseSpecification encryption = table.sseSpecification();
    if (encryption != null) {
      members.add(
          "SSESpecification",
          new AnswerMembers()
              .add("Enabled", encryption.enabled())
              .add("SSEType", encryption.sseType())
              .add("KMSMasterKeyId", encryption.kmsMasterKeyId()));
    }
    return addThroughput(members, table.provisionedThroughput(), table.onDemandThroughput());
  }

  private static AnswerMembers definition(AttributeDefinition definition) {
    return new AnswerMembers()
        .add("AttributeName", definition.attributeName())
        .add("AttributeType", definition.attributeType());
  }

  private static AnswerMembers key(KeySchemaElement key) {
    return new AnswerMembers()
        .add("AttributeName", key.attributeName())
        .add("KeyType", key.keyType());
  }

  private static AnswerMembers index(GlobalSecondaryIndex index) {
    AnswerMembers projection =
        new AnswerMembers()
            .add("ProjectionType", index.projection().projectionType())
            .addTexts("NonKeyAttributes", index.projection().nonKeyAttributes());
    AnswerMembers members =
        new AnswerMembers()
            .add("IndexName", index.indexName())
            .addStructures("KeySchema", each(index.keySchema(), CreationParameters::key))
            .add("Projection", projection);
    WarmThroughput warm = index.warmThroughput();
    if (warm != null) {
      members.add(
          "WarmThroughput",
          new AnswerMembers()
              .add("ReadUnitsPerSecond", warm.readUnitsPerSecond())
              .add("WriteUnitsPerSecond", warm.writeUnitsPerSecond()));
    }
    return addThroughput(members, index.provisionedThroughput(), index.onDemandThroughput());
  }

  private static AnswerMembers addThroughput(
      AnswerMembers members,
      @Nullable ProvisionedThroughput provisioned,
      @Nullable OnDemandThroughput onDemand) {
    if (provisioned != null) {
      members.add(
          "ProvisionedThroughput",
          new AnswerMembers()
              .add("ReadCapacityUnits", provisioned.readCapacityUnits())
              .add("WriteCapacityUnits", provisioned.writeCapacityUnits()));
    }
    if (onDemand != null) {
      members.add(
          "OnDemandThroughput",
          new AnswerMembers()
              .add("MaxReadRequestUnits", onDemand.maxReadRequestUnits())
              .add("MaxWriteRequestUnits", onDemand.maxWriteRequestUnits()));
    }
    return members;
  }

  private static <T> @Nullable List<AnswerMembers> each(
      @Nullable List<T> list, Function<T, AnswerMembers> describe) {
    return list == null ? null : list.stream().map(describe).toList();
  }
}
