package dev.partita.vector.lucene;

import java.io.IOException;
import org.apache.lucene.codecs.hnsw.FlatVectorsScorer;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/** Lets Lucene compare {@link Code}s. */
final class CodeScorer implements FlatVectorsScorer {
  /** About a tenth of a millisecond. */
  private static final int COMPARISONS_PER_PAUSE = 1_024;

  private final Runnable pause;

  /** Calls {@code pause} regularly while a graph is built. */
  CodeScorer(Runnable pause) {
    this.pause = pause;
  }

  @Override
  public RandomVectorScorerSupplier getRandomVectorScorerSupplier(
      VectorSimilarityFunction function, KnnVectorValues values) {
    return new RandomVectorScorerSupplier() {
      @Override
      public UpdateableRandomVectorScorer scorer() throws IOException {
        return new Building(((ByteVectorValues) values).copy(), function);
      }

      @Override
      public RandomVectorScorerSupplier copy() {
        return this;
      }
    };
  }

  @Override
  public RandomVectorScorer getRandomVectorScorer(
      VectorSimilarityFunction function, KnnVectorValues values, float[] target) {
    throw new IllegalArgumentException("codes are compared with codes, not with floats");
  }

  @Override
  public RandomVectorScorer getRandomVectorScorer(
      VectorSimilarityFunction function, KnnVectorValues values, byte[] target) throws IOException {
    Comparisons query = new Comparisons((ByteVectorValues) values, function);
    query.load(target);
    return query;
  }

  private final class Building extends Comparisons {
    private int comparisons;

    Building(ByteVectorValues codes, VectorSimilarityFunction function) throws IOException {
      super(codes, function);
    }

    @Override
    public float bulkScore(int[] nodes, float[] scores, int count) throws IOException {
      comparisons += count;
      if (comparisons >= COMPARISONS_PER_PAUSE) {
        comparisons = 0;
        pause.run();
      }
      return super.bulkScore(nodes, scores, count);
    }
  }
}
