package dev.partita.vector.lucene;

import java.io.IOException;
import java.util.SplittableRandom;
import org.apache.lucene.codecs.hnsw.HnswGraphProvider;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.hnsw.HnswGraph;
import org.apache.lucene.util.hnsw.HnswGraphSearcher;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.jspecify.annotations.Nullable;

/**
 * Finds how wide a beam the walks in one segment need for a target recall, one query at a time. The
 * queries are rows of the segment. Each is hidden from its own walk, because its links lead
 * directly to its neighbours, which would overstate the recall.
 */
final class RecallTrial {
  private static final int QUERIES = 128;
  private static final double WIDENING = 1.3;
  private static final int COMPARISONS_PER_PAUSE = 1_024;

  private final int topK;
  private final RecallPolicy policy;
  private final VectorSimilarityFunction function;
  private final Runnable pause;
  private final int[] queries = new int[QUERIES];

  /** For each query that has been scanned, the score of the last true result. */
  private final float[] thresholds = new float[QUERIES];

  private int scanned;
  private int width;
  private int walked;
  private int hits;

  /**
   * The result of a trial.
   *
   * @param width {@link Beams#SCAN} if comparing all rows is faster than a wide enough walk
   */
  record Beam(int width, double recall) {}

  RecallTrial(int topK, RecallPolicy policy, VectorSimilarityFunction function, Runnable pause) {
    this.topK = topK;
    this.policy = policy;
    this.function = function;
    this.pause = pause;
    this.width = topK + policy.extraCandidates();
  }

  /** Runs one query. Returns null until the trial has ended. */
  @Nullable Beam step(LeafReader segment) throws IOException {
    // Lucene builds no graph for a small segment, and scans it.
    if (!GraphSearch.walks(segment, segment.numDocs(), width) || graph(segment).size() == 0) {
      return new Beam(Beams.SCAN, 1);
    }
    if (scanned == walked && scanned < QUERIES) {
      queries[scanned] = new SplittableRandom(scanned).nextInt(segment.maxDoc());
      thresholds[scanned] = threshold(segment, queries[scanned]);
      scanned++;
    }
    hits += hits(segment, queries[walked], thresholds[walked]);
    if (++walked < QUERIES) {
      return null;
    }
    double recall = (double) hits / (QUERIES * topK);
    if (recall >= policy.target()) {
      return new Beam(width, recall);
    }
    width = (int) (width * WIDENING);
    walked = 0;
    hits = 0;
    return null;
  }

  private float threshold(LeafReader segment, int query) throws IOException {
    RandomVectorScorer scorer = new Hiding(segment, query);
    Bits live = segment.getLiveDocs();
    TopKnnCollector best = new TopKnnCollector(topK, Integer.MAX_VALUE);
    for (int row = 0; row < segment.maxDoc(); row++) {
      if (live == null || live.get(row)) {
        best.collect(row, scorer.score(row));
      }
    }
    return best.minCompetitiveSimilarity();
  }

  /** Counts by score, so that any of several equally near rows is a hit. */
  private int hits(LeafReader segment, int query, float threshold) throws IOException {
    TopKnnCollector found = new TopKnnCollector(width, Integer.MAX_VALUE);
    HnswGraphSearcher.search(
        new Hiding(segment, query), found, graph(segment), segment.getLiveDocs());
    int count = 0;
    for (ScoreDoc each : found.topDocs().scoreDocs) {
      count += each.score >= threshold ? 1 : 0;
    }
    return Math.min(count, topK);
  }

  private static HnswGraph graph(LeafReader segment) throws IOException {
    var fields = (PerFieldKnnVectorsFormat.FieldsReader) ((CodecReader) segment).getVectorReader();
    return ((HnswGraphProvider) fields.getFieldReader(RowDocuments.CODE))
        .getGraph(RowDocuments.CODE);
  }

  /** Compares rows with one of them, which itself seems farther than all. */
  private final class Hiding implements RandomVectorScorer {
    private final Comparisons comparisons;
    private final int hidden;
    private int count;

    Hiding(LeafReader segment, int hidden) throws IOException {
      this.hidden = hidden;
      comparisons = new Comparisons(segment.getByteVectorValues(RowDocuments.CODE), function);
      comparisons.setScoringOrdinal(hidden);
    }

    @Override
    public float score(int row) throws IOException {
      if (++count % COMPARISONS_PER_PAUSE == 0) {
        pause.run();
      }
      return row == hidden ? -Float.MAX_VALUE : comparisons.score(row);
    }

    @Override
    public int maxOrd() {
      return comparisons.maxOrd();
    }
  }
}
