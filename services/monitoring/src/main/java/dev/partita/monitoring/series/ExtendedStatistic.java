package dev.partita.monitoring.series;

import dev.partita.monitoring.metric.Histogram;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statistic of the distribution of values: a percentile ({@code p99}), or the trimmed mean,
 * winsorized mean, trimmed count, trimmed sum or percentile rank of a range ({@code tm99}, {@code
 * TM(10%:90%)}, {@code PR(:5)}, {@code IQM}). A range excludes its lower bound.
 *
 * <p>Source: AWS, "CloudWatch statistics definitions".
 */
public final class ExtendedStatistic implements Aggregation {
  private static final double PERCENT = 100;

  /** Keeps products such as 99.9 % of 1,000 from being rounded up to the next rank. */
  private static final double TOLERANCE = 1e-7;

  private static final String NUMBER = "\\d{1,15}(?:\\.\\d{1,10})?";
  private static final Pattern SHORT = Pattern.compile("(P|TM|WM|TC|TS)(" + NUMBER + ")");
  private static final Pattern RELATIVE =
      Pattern.compile("(TM|WM|TC|TS)\\((?:(" + NUMBER + ")%)?:(?:(" + NUMBER + ")%)?\\)");
  private static final Pattern ABSOLUTE =
      Pattern.compile("(TM|WM|TC|TS|PR)\\((-?" + NUMBER + ")?:(-?" + NUMBER + ")?\\)");

  private final String awsName;
  private final Function function;

  /** Whether the bounds are percentages of the count, not values. */
  private final boolean isRelative;

  private final double lower;
  private final double upper;

  private enum Function {
    P,
    TM,
    WM,
    TC,
    TS,
    PR
  }

  private ExtendedStatistic(
      String awsName, String function, boolean isRelative, double lower, double upper) {
    this.awsName = awsName;
    this.function = Function.valueOf(function);
    this.isRelative = isRelative;
    this.lower = lower;
    this.upper = upper;
    if (lower > upper || (isRelative && upper > PERCENT)) {
      throw unsupported(awsName);
    }
  }

  /**
   * Parses a name.
   *
   * @throws ServiceException if it is not an extended statistic
   */
  public static ExtendedStatistic parse(String name) {
    String text = name.equalsIgnoreCase("IQM") ? "TM(25%:75%)" : name.toUpperCase(Locale.ROOT);
    Matcher match = SHORT.matcher(text);
    if (match.matches()) {
      return new ExtendedStatistic(name, match.group(1), true, 0, bound(match, 2, PERCENT));
    } else if (match.usePattern(RELATIVE).matches()) {
      return new ExtendedStatistic(
          name, match.group(1), true, bound(match, 2, 0), bound(match, 3, PERCENT));
    } else if (match.usePattern(ABSOLUTE).matches()) {
      return new ExtendedStatistic(
          name,
          match.group(1),
          false,
          bound(match, 2, -Double.MAX_VALUE),
          bound(match, 3, Double.MAX_VALUE));
    }
    throw unsupported(name);
  }

  private static double bound(Matcher match, int group, double absent) {
    return match.group(group) == null ? absent : Double.parseDouble(match.group(group));
  }

  private static ServiceException unsupported(String name) {
    return new ServiceException(
        Kind.INVALID_VALUE, "The value " + name + " for parameter Stat is not supported.");
  }

  @Override
  public String awsName() {
    return awsName;
  }

  /**
   * Whether a period has too few samples for this percentile, such as fewer than 1,000 for p99.
   *
   * <p>Source: AWS, "Percentile-based CloudWatch alarms and low data samples".
   */
  public boolean hasTooFewSamples(MetricPoint point) {
    double tail = Math.min(upper, PERCENT - upper) / PERCENT;
    return function == Function.P && tail > 0 && point.count() * tail + TOLERANCE < 10;
  }

  @Override
  public double of(MetricPoint point) {
    Histogram histogram = point.histogram();
    if (histogram == null) {
      return Double.NaN;
    }
    Samples samples = new Samples(histogram.counts(), point);
    if (samples.total == 0) {
      return Double.NaN;
    }
    double from = isRelative ? lower * samples.total / PERCENT : samples.countUpTo(lower);
    double to = isRelative ? upper * samples.total / PERCENT : samples.countUpTo(upper);
    return switch (function) {
      case P -> samples.at(to);
      case TM -> samples.sum(from, to) / (to - from);
      case TC -> to - from;
      case TS -> samples.sum(from, to);
      case PR -> PERCENT * (to - from) / samples.total;
      case WM -> {
        double below = from * (isRelative ? samples.at(Math.floor(from) + 1) : lower);
        double above = (samples.total - to) * (isRelative ? samples.at(to) : upper);
        yield (below + samples.sum(from, to) + above) / samples.total;
      }
    };
  }

  /** The samples of a period in ascending order, each represented by its bucket. */
  private static final class Samples {
    private final long[] counts;
    private final MetricPoint point;
    private final long total;

    Samples(long[] counts, MetricPoint point) {
      this.counts = counts;
      this.point = point;
      this.total = Arrays.stream(counts).sum();
    }

    private double value(int bucket) {
      return Math.min(point.most(), Math.max(point.least(), Histogram.middleOf(bucket)));
    }

    /** The sample at a rank, counted from 1 and rounded up. The extremes are exact. */
    double at(double rank) {
      long wanted = (long) Math.ceil(rank - TOLERANCE);
      if (wanted <= 1 || wanted >= total) {
        return wanted <= 1 ? point.least() : point.most();
      }
      int bucket = 0;
      for (long seen = counts[0]; seen < wanted; seen += counts[bucket]) {
        bucket++;
      }
      return value(bucket);
    }

    long countUpTo(double bound) {
      long count = 0;
      for (int bucket = 0; bucket < counts.length && value(bucket) <= bound; bucket++) {
        count += counts[bucket];
      }
      return count;
    }

    /** The sum of the samples between two ranks; those at the edges count in part. */
    double sum(double from, double to) {
      double sum = 0;
      double seen = 0;
      for (int bucket = 0; bucket < counts.length; bucket++) {
        double next = seen + counts[bucket];
        sum += Math.max(0, Math.min(next, to) - Math.max(seen, from)) * value(bucket);
        seen = next;
      }
      return sum;
    }
  }
}
