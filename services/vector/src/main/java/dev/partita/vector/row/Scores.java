package dev.partita.vector.row;

import dev.partita.model.api.DistanceFunction;

/** The exact scores of vectors for one query. Doubles keep them finite for all floats. */
public final class Scores {
  private final DistanceFunction distance;
  private final float[] query;
  private final double queryLength;

  /** Scores for {@code query}, which must not be changed. */
  public Scores(DistanceFunction distance, float[] query) {
    this.distance = distance;
    this.query = query;
    this.queryLength = distance == DistanceFunction.COSINE ? Math.sqrt(dot(query, query)) : 0;
  }

  /** The score that SearchVectors returns. */
  public double of(float[] vector) {
    return switch (distance) {
      case EUCLIDEAN -> Math.sqrt(squaredDistance(query, vector));
      case DOT_PRODUCT -> dot(query, vector);
      case COSINE -> {
        double lengths = queryLength * Math.sqrt(dot(vector, vector));
        yield lengths == 0 ? 1 : Math.clamp(1 - dot(query, vector) / lengths, 0, 2);
      }
    };
  }

  /** Maps a score to the scale of a graph's estimates, on which greater is better. */
  public static double similarity(DistanceFunction distance, double score) {
    return switch (distance) {
      case EUCLIDEAN -> -score;
      case COSINE -> -Math.sqrt(2 * score); // The distance of the unit vectors.
      case DOT_PRODUCT -> Math.copySign(Math.sqrt(Math.abs(score)), score);
    };
  }

  /** The inner product. Two sums halve the time that additions wait for each other. */
  private static double dot(float[] left, float[] right) {
    double even = 0;
    double odd = 0;
    int i = 0;
    for (; i + 1 < left.length; i += 2) {
      even += (double) left[i] * right[i];
      odd += (double) left[i + 1] * right[i + 1];
    }
    return even + odd + (i < left.length ? (double) left[i] * right[i] : 0);
  }

  private static double squaredDistance(float[] left, float[] right) {
    double even = 0;
    double odd = 0;
    int i = 0;
    for (; i + 1 < left.length; i += 2) {
      even += square((double) left[i] - right[i]);
      odd += square((double) left[i + 1] - right[i + 1]);
    }
    return even + odd + (i < left.length ? square((double) left[i] - right[i]) : 0);
  }

  private static double square(double number) {
    return number * number;
  }
}
