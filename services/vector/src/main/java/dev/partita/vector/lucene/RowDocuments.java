package dev.partita.vector.lucene;

import dev.partita.base.signature.Sha256;
import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.index.VectorSchema.SearchAttribute;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyEncoding;
import dev.partita.model.api.DistanceFunction;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.vector.row.RowFilter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.DoublePoint;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.KnnByteVectorField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Turns rows into documents, and filters into queries for them. */
final class RowDocuments {
  static final String CODE = "code";

  /** The storage key of the row, as a term and as a value. */
  static final String KEY = "key";

  /** A digest of the key and of everything in the document. */
  static final String VERSION = "version";

  private static final String SCOPE = "scope";

  /** The names of the filter attributes that the row has. */
  private static final String PRESENT = "present";

  private static final int DIGEST_BYTES = 16;

  private final VectorSchema schema;
  private final List<SearchAttribute> filters;

  RowDocuments(VectorSchema schema) {
    this.schema = schema;
    this.filters = schema.filters();
  }

  VectorSimilarityFunction similarity() {
    return schema.distance() == DistanceFunction.DOT_PRODUCT
        ? VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT
        : VectorSimilarityFunction.EUCLIDEAN;
  }

  byte[] code(float[] vector) {
    return Code.encode(vector, schema.distance());
  }

  static Term key(byte[] key) {
    return new Term(KEY, new BytesRef(key));
  }

  /** Other projected attributes may change without a new version. */
  Term version(byte[] key, Item row) {
    Map<String, AttributeValue> indexed = new LinkedHashMap<>();
    indexed.put(schema.attribute(), Objects.requireNonNull(row.get(schema.attribute())));
    for (SearchAttribute filter : filters) {
      AttributeValue value = filter.of(row);
      if (value != null) {
        indexed.put(filter.name(), value);
      }
    }
    byte[] version =
        ByteBuffer.allocate(2 * Long.BYTES)
            .putLong(ItemKeyFormat.hash(key))
            .putLong(ItemKeyFormat.hash(Item.of(indexed).encoded()))
            .array();
    return new Term(VERSION, new BytesRef(version));
  }

  Document document(byte[] key, Item row, Term version) {
    Document document = new Document();
    document.add(new KnnByteVectorField(CODE, code(schema.vectorOfRow(row)), similarity()));
    document.add(new StringField(KEY, new BytesRef(key), Field.Store.NO));
    document.add(new BinaryDocValuesField(KEY, new BytesRef(key)));
    document.add(new StringField(VERSION, version.bytes(), Field.Store.NO));
    if (schema.hash() != null) {
      byte[] scope = ItemKeyFormat.collectionPrefix(key);
      document.add(new StringField(SCOPE, new BytesRef(scope), Field.Store.NO));
    }
    for (SearchAttribute filter : filters) {
      AttributeValue value = filter.of(row);
      if (value != null) {
        document.add(new StringField(PRESENT, field(filter), Field.Store.NO));
        document.add(
            filter.type() == AttributeType.N
                ? new DoublePoint(field(filter), RowFilter.toDouble(value))
                : new StringField(field(filter), term(value), Field.Store.NO));
      }
    }
    return document;
  }

  private String field(SearchAttribute filter) {
    return "filter" + filters.indexOf(filter);
  }

  /** Long values, which Lucene would refuse, become digests. No short value has their length. */
  private static BytesRef term(AttributeValue value) {
    byte[] bytes = KeyEncoding.encode(value);
    return new BytesRef(
        bytes.length < DIGEST_BYTES ? bytes : Arrays.copyOf(Sha256.of(bytes), DIGEST_BYTES));
  }

  /**
   * The query for a search; null if all rows match.
   *
   * @param scope the key prefix of the HASH value, if the index has one
   */
  @Nullable Query query(byte @Nullable [] scope, RowFilter filter) {
    Query filtered = filter.equals(RowFilter.ALL) ? null : query(filter);
    if (scope == null) {
      return filtered;
    }
    Query scoped = new TermQuery(new Term(SCOPE, new BytesRef(scope)));
    return filtered == null
        ? scoped
        : new BooleanQuery.Builder().add(scoped, Occur.FILTER).add(filtered, Occur.FILTER).build();
  }

  private Query query(RowFilter filter) {
    return switch (filter) {
      case RowFilter.And(List<RowFilter> parts) -> combine(parts, Occur.FILTER).build();
      case RowFilter.Or(List<RowFilter> parts) -> combine(parts, Occur.SHOULD).build();
      case RowFilter.Not(RowFilter part) ->
          combine(List.of(part), Occur.MUST_NOT)
              .add(MatchAllDocsQuery.INSTANCE, Occur.FILTER)
              .build();
      case RowFilter.Exists(var attribute) -> new TermQuery(new Term(PRESENT, field(attribute)));
      case RowFilter.OneOf(var attribute, var values) ->
          new TermInSetQuery(field(attribute), values.stream().map(RowDocuments::term).toList());
      case RowFilter.OneOfNumbers(var attribute, var values) ->
          DoublePoint.newSetQuery(field(attribute), values);
      case RowFilter.Range(var attribute, double low, double high) ->
          DoublePoint.newRangeQuery(field(attribute), low, high);
    };
  }

  private BooleanQuery.Builder combine(List<RowFilter> parts, Occur occur) {
    BooleanQuery.Builder builder = new BooleanQuery.Builder();
    parts.forEach(part -> builder.add(query(part), occur));
    return builder;
  }
}
