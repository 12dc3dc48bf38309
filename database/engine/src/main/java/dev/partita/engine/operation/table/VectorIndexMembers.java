package dev.partita.engine.operation.table;

import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.DistanceFunction;
import dev.partita.model.api.IndexProjection;
import dev.partita.model.api.SearchSchemaElement;
import dev.partita.model.api.VectorIndexSpecification;
import dev.partita.model.api.VectorIndexUpdate;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;

/** Vector indexes in requests and responses. */
public final class VectorIndexMembers {
  private VectorIndexMembers() {}

  /** Binds a VectorIndex or a CreateVectorIndexAction. */
  public static StructureBinding<VectorIndexSpecification> specification(Slots slots) {
    Slot<String> name = slots.string("IndexName");
    Slot<String> attribute =
        slots.structure("VectorAttribute", inner -> inner.string("AttributeName")::require);
    Slot<Long> dimensions = slots.longInteger("Dimensions");
    Slot<DistanceFunction> distance =
        slots.enumeration("DistanceFunction", DistanceFunction.values());
    Slot<List<SearchSchemaElement>> schema =
        slots.list("SearchSchema", VectorIndexMembers::element);
    Slot<IndexProjection> projection = slots.structure("Projection", IndexMembers::projection);
    return input ->
        new VectorIndexSpecification(
            name.require(input),
            attribute.require(input),
            dimensions.require(input),
            distance.require(input),
            schema.get(input),
            projection.require(input));
  }

  private static StructureBinding<SearchSchemaElement> element(Slots slots) {
    Slot<String> name = slots.string("AttributeName");
    Slot<SearchSchemaElement.Type> type =
        slots.enumeration("SearchSchemaElementType", SearchSchemaElement.Type.values());
    return input -> new SearchSchemaElement(name.require(input), type.require(input));
  }

  static StructureBinding<VectorIndexUpdate> update(Slots slots) {
    Slot<VectorIndexSpecification> create =
        slots.structure("Create", VectorIndexMembers::specification);
    Slot<String> delete = slots.structure("Delete", inner -> inner.string("IndexName")::require);
    return input -> new VectorIndexUpdate(create.get(input), delete.get(input));
  }

  /** The specification that would create {@code index} again. */
  public static VectorIndexSpecification specificationOf(VectorIndex index) {
    VectorSchema schema = index.schema();
    List<SearchSchemaElement> elements =
        schema.searchAttributes().stream()
            .map(each ->
                new SearchSchemaElement(
                    each.name(),
                    each.isHash()
                        ? SearchSchemaElement.Type.HASH
                        : SearchSchemaElement.Type.INLINE_FILTER))
            .toList();
    List<String> included = index.projection().nonKeyAttributes();
    return new VectorIndexSpecification(
        index.name(),
        schema.attribute(),
        schema.dimensions(),
        schema.distance(),
        elements.isEmpty() ? null : elements,
        new IndexProjection(index.projection().type(), included.isEmpty() ? null : included));
  }

  /** The members that all descriptions of a vector index share. */
  public static AnswerMembers describe(VectorIndexSpecification index) {
    List<AnswerMembers> elements =
        index.elements().stream()
            .map(each ->
                new AnswerMembers()
                    .add("AttributeName", each.attributeName())
                    .add("SearchSchemaElementType", each.type()))
            .toList();
    return new AnswerMembers()
        .add("IndexName", index.indexName())
        .add("VectorAttribute", new AnswerMembers().add("AttributeName", index.vectorAttribute()))
        .addStructures("SearchSchema", elements.isEmpty() ? null : elements)
        .add(
            "Projection",
            new AnswerMembers()
                .add("ProjectionType", index.projection().projectionType())
                .addTexts("NonKeyAttributes", index.projection().nonKeyAttributes()))
        .add("Dimensions", index.dimensions())
        .add("DistanceFunction", index.distanceFunction());
  }
}
