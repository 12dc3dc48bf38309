package dev.partita.vector.lucene;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/** One search of a {@link GraphView}. It can be repeated with more candidates. */
public final class GraphSearch {
  /**
   * A walk through the graph takes about this many comparisons' time for each candidate, divided by
   * the share of rows that match. If fewer rows match, comparing them all is faster.
   */
  static final int WALK_COST = 14;

  private static final int BATCH = 16;
  private static final int BATCHES_PER_PAUSE = 64;

  private final byte[] code;
  private final Runnable pause;
  private final VectorSimilarityFunction function;
  private final List<Segment> segments = new ArrayList<>();
  private long matches;

  /** The rows of a segment that pass the filter, and the least beam width of a walk there. */
  private record Segment(LeafReader reader, AcceptDocs accepted, int matches, int widthMin) {}

  /**
   * Candidates, the best first.
   *
   * @param frontier the graph knows no better row that it left out; negative infinity if it left
   *     out none
   */
  public record Found(List<Candidate> candidates, double frontier) {}

  GraphSearch(
      DirectoryReader reader,
      RowDocuments documents,
      float[] vector,
      @Nullable Query filter,
      ToIntFunction<LeafReader> widthMin,
      Runnable pause)
      throws IOException {
    this.pause = pause;
    code = documents.code(vector);
    function = documents.similarity();
    Weight weight = filter == null ? null : weight(reader, filter);
    for (LeafReaderContext leaf : reader.leaves()) {
      AcceptDocs accepted = accepted(leaf, weight);
      int count = weight == null ? leaf.reader().numDocs() : accepted.cost();
      if (count > 0) {
        segments.add(
            new Segment(leaf.reader(), accepted, count, widthMin.applyAsInt(leaf.reader())));
        matches += count;
      }
    }
  }

  private static Weight weight(DirectoryReader reader, Query filter) throws IOException {
    IndexSearcher searcher = new IndexSearcher(reader);
    searcher.setQueryCache(null);
    return searcher.createWeight(searcher.rewrite(filter), ScoreMode.COMPLETE_NO_SCORES, 1);
  }

  /** Few matches are kept in a sparse set, so that a small HASH value costs little. */
  private static AcceptDocs accepted(LeafReaderContext leaf, @Nullable Weight weight)
      throws IOException {
    LeafReader reader = leaf.reader();
    if (weight == null) {
      return AcceptDocs.fromLiveDocs(reader.getLiveDocs(), reader.maxDoc());
    }
    return AcceptDocs.fromIteratorSupplier(
        () -> {
          Scorer scorer = weight.scorer(leaf);
          return scorer == null ? DocIdSetIterator.empty() : scorer.iterator();
        },
        reader.getLiveDocs(),
        reader.maxDoc());
  }

  /**
   * About {@code count} candidates. Each segment contributes its share and a margin.
   *
   * @param segmentCountMin how many each segment contributes at least
   */
  public Found nearest(int count, int segmentCountMin) throws IOException {
    List<Candidate> candidates = new ArrayList<>();
    double frontier = Double.NEGATIVE_INFINITY;
    for (Segment segment : segments) {
      double share = (double) segment.matches / matches;
      int wanted = (int) Math.ceil(count * share + 3 * Math.sqrt(count * share * (1 - share)));
      ScoreDoc[] found = nearest(segment, Math.max(segmentCountMin, Math.min(wanted, count)));
      for (ScoreDoc each : found) {
        candidates.add(new Candidate(segment.reader, each.doc, each.score));
      }
      if (found.length < segment.matches) {
        frontier = Math.max(frontier, found[found.length - 1].score);
      }
    }
    candidates.sort((one, other) -> Float.compare(other.similarity(), one.similarity()));
    return new Found(candidates, frontier);
  }

  private ScoreDoc[] nearest(Segment segment, int count) throws IOException {
    LeafReader reader = segment.reader;
    int width = Math.max(count, segment.widthMin);
    if (walks(reader, segment.matches, width)) {
      TopKnnCollector collector = new TopKnnCollector(width, /* visitLimit= */ segment.matches / 2);
      reader.searchNearestVectors(RowDocuments.CODE, code, collector, segment.accepted);
      // A walk gives up if the matches lie far from the query, or are not connected to its start.
      if (!collector.earlyTerminated() && collector.numCollected() == width) {
        ScoreDoc[] found = Arrays.copyOf(collector.topDocs().scoreDocs, count);
        if (!Copies.crowd(found)) {
          return found;
        }
      }
    }
    return compareAll(segment, count);
  }

  /** Whether a walk of this width is reliable, and faster than comparing all matching rows. */
  static boolean walks(LeafReader reader, int matches, int width) throws IOException {
    return (long) matches * matches > (long) WALK_COST * width * reader.maxDoc()
        && !Copies.abound(reader);
  }

  /** Every document has a code, so their numbers agree. */
  private ScoreDoc[] compareAll(Segment segment, int count) throws IOException {
    TopKnnCollector collector = new TopKnnCollector(count, Integer.MAX_VALUE);
    Comparisons query =
        new Comparisons(segment.reader.getByteVectorValues(RowDocuments.CODE), function);
    query.load(code);
    DocIdSetIterator documents = segment.accepted.iterator();
    int[] batch = new int[BATCH];
    float[] scores = new float[BATCH];
    for (int size = BATCH, batches = 1; size == BATCH; batches++) {
      if (batches % BATCHES_PER_PAUSE == 0) {
        pause.run();
      }
      for (size = 0; size < BATCH && documents.nextDoc() != DocIdSetIterator.NO_MORE_DOCS; size++) {
        batch[size] = documents.docID();
      }
      if (query.bulkScore(batch, scores, size) > collector.minCompetitiveSimilarity()) {
        for (int i = 0; i < size; i++) {
          collector.collect(batch[i], scores[i]);
        }
      }
    }
    return collector.topDocs().scoreDocs;
  }
}
