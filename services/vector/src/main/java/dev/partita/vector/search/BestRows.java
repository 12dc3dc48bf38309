package dev.partita.vector.search;

import dev.partita.base.Bytes;
import dev.partita.engine.group.ItemReader;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.index.VectorSchema;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.model.api.ResponseMemory;
import dev.partita.model.expression.Projection;
import dev.partita.vector.row.Scores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The best of the rows that a search has read. Not thread-safe. */
final class BestRows {
  /** Larger rows are not kept but read again at the end, which bounds the memory of a search. */
  private static final int KEPT_BYTES_MAX = 32 << 10;

  private final VectorQuery query;
  private final VectorSchema schema;
  private final Scores scores;
  private final ItemReader snapshot;
  private final float[] vector;

  /** The worst comes first. */
  private final PriorityQueue<Entry> best =
      new PriorityQueue<>(Comparator.comparingDouble(Entry::similarity));

  private record Entry(double similarity, double score, Bytes key, @Nullable Item row) {}

  BestRows(VectorQuery query, ItemReader snapshot) {
    this.query = query;
    this.schema = query.schema();
    this.scores = new Scores(schema.distance(), query.vector());
    this.snapshot = snapshot;
    this.vector = new float[schema.dimensions()];
  }

  /** Considers a row of the snapshot. Returns its similarity, or NaN if it does not match. */
  double offer(byte[] key, @Nullable StoredItem row) {
    if (row == null || !query.filter().matches(row.item())) {
      return Double.NaN;
    }
    double score = scores.of(schema.vectorOfRow(row.item(), vector));
    double similarity = Scores.similarity(schema.distance(), score);
    if (similarity > threshold()) {
      Item kept = row.size() <= KEPT_BYTES_MAX ? row.item() : null;
      best.add(new Entry(similarity, score, Bytes.wrap(key), kept));
      if (best.size() > query.topK()) {
        best.remove();
      }
    }
    return similarity;
  }

  /** The similarity that a row must exceed; negative infinity while there are too few. */
  double threshold() {
    return best.size() < query.topK() ? Double.NEGATIVE_INFINITY : best.element().similarity;
  }

  SearchResult result(ResponseMemory memory) {
    List<SearchResult.Match> matches = new ArrayList<>(best.size());
    long bytes = 0;
    for (Entry entry : best) {
      Item row =
          entry.row == null
              ? Objects.requireNonNull(snapshot.read(entry.key.array())).item()
              : entry.row;
      SearchResult.Match match = match(entry.score, row);
      bytes += match.item().size();
      if (bytes > SearchResult.ITEM_BYTES_MAX) {
        return SearchResult.Refusal.TOO_LARGE;
      }
      if (!memory.grow(match.item().heapBytes())) {
        return SearchResult.Refusal.NO_MEMORY;
      }
      matches.add(match);
    }
    return new SearchResult.Matches(matches);
  }

  /** The vector is returned only if the projection names it. */
  private SearchResult.Match match(double score, Item row) {
    Projection projection = query.projection();
    Map<String, AttributeValue> attributes = row.attributesExcept(schema.attribute());
    if (!projection.topLevelAttributes().contains(schema.attribute())) {
      Item item = projection.project(Item.of(attributes));
      return new SearchResult.Match(score, item.compact(), item.size());
    }
    int others = projection.project(Item.of(attributes)).size();
    List<AttributeValue> numbers = new ArrayList<>(schema.dimensions());
    for (float component : schema.vectorOfRow(row)) {
      numbers.add(AttributeValue.NumberValue.of(DecimalNumber.parse(Float.toString(component))));
    }
    Map<String, AttributeValue> all = new LinkedHashMap<>(attributes);
    all.put(schema.attribute(), new AttributeValue.ListValue(numbers));
    return new SearchResult.Match(
        score,
        projection.project(Item.of(all)).compact(),
        others + schema.dimensions() * Float.BYTES);
  }
}
