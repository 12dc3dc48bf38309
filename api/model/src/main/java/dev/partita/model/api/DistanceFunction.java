package dev.partita.model.api;

/** How a vector index compares vectors. */
public enum DistanceFunction {
  /** One minus the cosine of the angle, from 0 to 2; the least is best. */
  COSINE,
  /** The distance; the least is best. */
  EUCLIDEAN,
  /** The inner product; the greatest is best. */
  DOT_PRODUCT
}
