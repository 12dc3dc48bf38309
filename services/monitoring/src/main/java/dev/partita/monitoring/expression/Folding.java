package dev.partita.monitoring.expression;

import java.util.Collection;

/** Makes one number of several. */
enum Folding {
  SUM,
  AVG,
  MIN,
  MAX,
  STDDEV,
  DATAPOINT_COUNT;

  /**
   * The result.
   *
   * @param values those that are there
   * @param count how many there could be; missing ones are 0 for an average
   */
  double of(Collection<Double> values, int count) {
    double sum = 0;
    double squares = 0;
    double least = Double.POSITIVE_INFINITY;
    double most = Double.NEGATIVE_INFINITY;
    for (double value : values) {
      sum += value;
      squares += value * value;
      least = Math.min(least, value);
      most = Math.max(most, value);
    }
    double average = sum / count;
    return switch (this) {
      case SUM -> sum;
      case AVG -> average;
      case MIN -> least;
      case MAX -> most;
      case STDDEV -> Math.sqrt(Math.max(0, squares / count - average * average));
      case DATAPOINT_COUNT -> values.size();
    };
  }
}
