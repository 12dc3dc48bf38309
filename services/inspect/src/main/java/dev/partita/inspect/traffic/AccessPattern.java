package dev.partita.inspect.traffic;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.mapOf;

import dev.partita.json.RecordCodec;
import dev.partita.monitoring.metric.Histogram;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one shape.
 *
 * @param example the expressions of one request with their values, or else its body
 * @param plan null unless it reads pages and has succeeded once
 * @param counts by the name of a {@link Count}
 * @param errors by type
 * @param latencies by the number of a {@link Histogram} bucket of milliseconds
 */
public record AccessPattern(
    Shape shape,
    String example,
    @Nullable ReadPlan plan,
    Map<String, Long> counts,
    Map<String, Long> errors,
    Map<String, Long> latencies) {
  static final RecordCodec<AccessPattern> CODEC =
      new RecordCodec<>(json ->
          new AccessPattern(
              json.inline(Shape.CODEC, AccessPattern::shape),
              json.member("Example", TEXT, AccessPattern::example),
              json.optional("Plan", ReadPlan.CODEC, AccessPattern::plan),
              json.member("Counts", mapOf(NUMBER), AccessPattern::counts),
              json.member("Errors", mapOf(NUMBER), AccessPattern::errors),
              json.member("Latencies", mapOf(NUMBER), AccessPattern::latencies)));

  /** One of its sums. */
  public long count(Count count) {
    return counts.getOrDefault(count.name(), 0L);
  }

  /** A sum of half units, in units. */
  public double units(Count halves) {
    return count(halves) / 2.0;
  }

  /** The latency that a share of the requests did not exceed, within about 3 %. */
  public double percentileMillis(double share) {
    long left = (long) Math.ceil(share * count(Count.REQUESTS));
    for (int bucket = 0; bucket < Histogram.BUCKETS; bucket++) {
      left -= latencies.getOrDefault(Integer.toString(bucket), 0L);
      if (left <= 0) {
        return Histogram.middleOf(bucket);
      }
    }
    return 0;
  }

  AccessPattern plus(AccessPattern other) {
    return new AccessPattern(
        shape,
        example,
        plan == null ? other.plan : plan,
        Traffic.sum(counts, other.counts),
        Traffic.sum(errors, other.errors),
        Traffic.sum(latencies, other.latencies));
  }
}
