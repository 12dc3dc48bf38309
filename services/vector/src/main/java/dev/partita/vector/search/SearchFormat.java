package dev.partita.vector.search;

import dev.partita.engine.group.PartitionId;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.SchemaFormat;
import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.index.VectorSchema.SearchAttribute;
import dev.partita.model.Item;
import dev.partita.model.KeyEncoding;
import dev.partita.model.expression.ExpressionDecoder;
import dev.partita.model.expression.ExpressionEncoder;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;
import dev.partita.vector.row.RowFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The bytes of queries and results between nodes; see docs/internals/formats.md. */
public final class SearchFormat {
  private static final int AND = 1;
  private static final int OR = 2;
  private static final int NOT = 3;
  private static final int EXISTS = 4;
  private static final int ONE_OF = 5;
  private static final int ONE_OF_NUMBERS = 6;
  private static final int RANGE = 7;

  private SearchFormat() {}

  /** The record of a query. */
  public static byte[] encode(VectorQuery query) {
    FieldWriter fields = new FieldWriter().nested(1, SchemaFormat.encode(query.index()));
    for (VectorQuery.Part part : query.parts()) {
      fields.nested(
          2,
          new FieldWriter()
              .integer(1, part.partition().value())
              .bytes(2, part.range().start().array())
              .bytes(3, part.range().end().array()));
    }
    if (query.scope() != null) {
      fields.bytes(3, query.scope());
    }
    Item vector = Item.of(Map.of(query.schema().attribute(), VectorSchema.pack(query.vector())));
    return fields
        .nested(4, encode(query.filter(), query.schema().searchAttributes()))
        .bytes(5, vector.encoded())
        .integer(6, query.topK())
        .bytes(7, ExpressionEncoder.encode(query.projection()))
        .toRecord();
  }

  /** Reads what {@link #encode(VectorQuery)} wrote. */
  public static VectorQuery query(byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    IndexDefinition index = SchemaFormat.decode(fields.nested(1).getFirst());
    VectorSchema schema = Objects.requireNonNull(index.vector());
    return new VectorQuery(
        index,
        fields.nested(2).stream()
            .map(part ->
                new VectorQuery.Part(
                    new PartitionId(part.integer(1, 0)), KeyRange.of(part.bytes(2), part.bytes(3))))
            .toList(),
        fields.has(3) ? fields.bytes(3) : null,
        filter(fields.nested(4).getFirst(), schema.searchAttributes()),
        schema.vectorOfRow(Item.ofEncoded(fields.bytes(5))),
        (int) fields.integer(6, 0),
        ExpressionDecoder.projection(fields.bytes(7)));
  }

  private static FieldWriter encode(RowFilter filter, List<SearchAttribute> attributes) {
    return switch (filter) {
      case RowFilter.And(var parts) -> branch(AND, parts, attributes);
      case RowFilter.Or(var parts) -> branch(OR, parts, attributes);
      case RowFilter.Not(var part) -> branch(NOT, List.of(part), attributes);
      case RowFilter.Exists(var attribute) ->
          leaf(EXISTS, attributes.indexOf(attribute), List.of());
      case RowFilter.OneOf(var attribute, var values) ->
          leaf(
              ONE_OF,
              attributes.indexOf(attribute),
              values.stream().map(KeyEncoding::encode).toList());
      case RowFilter.OneOfNumbers(var attribute, var values) ->
          leaf(
              ONE_OF_NUMBERS,
              attributes.indexOf(attribute),
              values.stream().map(SearchFormat::bytes).toList());
      case RowFilter.Range(var attribute, double low, double high) ->
          leaf(RANGE, attributes.indexOf(attribute), List.of(bytes(low), bytes(high)));
    };
  }

  private static FieldWriter branch(
      int kind, List<RowFilter> parts, List<SearchAttribute> attributes) {
    FieldWriter fields = new FieldWriter().integer(1, kind);
    parts.forEach(part -> fields.nested(2, encode(part, attributes)));
    return fields;
  }

  private static FieldWriter leaf(int kind, int attribute, List<byte[]> values) {
    FieldWriter fields = new FieldWriter().integer(1, kind).integer(3, attribute);
    values.forEach(value -> fields.nested(4, new FieldWriter().bytes(1, value)));
    return fields;
  }

  private static RowFilter filter(FieldReader fields, List<SearchAttribute> attributes) {
    int kind = (int) fields.integer(1, 0);
    if (!fields.has(3)) {
      List<RowFilter> parts =
          fields.nested(2).stream().map(part -> filter(part, attributes)).toList();
      return switch (kind) {
        case AND -> new RowFilter.And(parts);
        case OR -> new RowFilter.Or(parts);
        case NOT -> new RowFilter.Not(parts.getFirst());
        default -> throw unknown(kind);
      };
    }
    SearchAttribute attribute = attributes.get((int) fields.integer(3, 0));
    List<byte[]> values = fields.nested(4).stream().map(value -> value.bytes(1)).toList();
    return switch (kind) {
      case EXISTS -> new RowFilter.Exists(attribute);
      case ONE_OF ->
          new RowFilter.OneOf(
              attribute,
              values.stream()
                  .map(value -> KeyEncoding.decode(attribute.type(), value, 0, value.length))
                  .collect(Collectors.toSet()));
      case ONE_OF_NUMBERS ->
          new RowFilter.OneOfNumbers(
              attribute, values.stream().map(SearchFormat::number).collect(Collectors.toSet()));
      case RANGE -> new RowFilter.Range(attribute, number(values.get(0)), number(values.get(1)));
      default -> throw unknown(kind);
    };
  }

  private static IllegalArgumentException unknown(int kind) {
    return new IllegalArgumentException("unknown kind of filter " + kind);
  }

  /** The record of a result. */
  public static byte[] encode(SearchResult result) {
    FieldWriter fields = new FieldWriter();
    switch (result) {
      case SearchResult.Refusal refusal -> fields.text(1, refusal.name());
      case SearchResult.Matches(List<SearchResult.Match> matches) ->
          matches.forEach(match ->
              fields.nested(
                  2,
                  new FieldWriter()
                      .bytes(1, bytes(match.score()))
                      .bytes(2, match.item().encoded())
                      .integer(3, match.chargedBytes())));
    }
    return fields.toRecord();
  }

  /** Reads what {@link #encode(SearchResult)} wrote. */
  public static SearchResult result(byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    if (fields.has(1)) {
      return SearchResult.Refusal.valueOf(fields.text(1));
    }
    return new SearchResult.Matches(
        fields.nested(2).stream()
            .map(match ->
                new SearchResult.Match(
                    number(match.bytes(1)),
                    Item.ofEncoded(match.bytes(2)),
                    (int) match.integer(3, 0)))
            .toList());
  }

  private static byte[] bytes(double number) {
    return ByteBuffer.allocate(Double.BYTES).putDouble(number).array();
  }

  private static double number(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getDouble();
  }
}
