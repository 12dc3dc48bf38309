package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Inline;
import dev.partita.monitoring.metric.Histogram;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one shape.
 *
 * @param example the expressions of one request with their values, or else its body
 * @param plan null unless it reads pages and has succeeded once
 * @param samples bodies of first pages, as sent, by the types of their values
 * @param counts by the name of a {@link Count}
 * @param errors by type
 * @param latencies by the number of a {@link Histogram} bucket of milliseconds
 */
public record AccessPattern(
    @Inline Shape shape,
    String example,
    @Nullable ReadPlan plan,
    Map<String, List<String>> samples,
    Map<String, Long> counts,
    Map<String, Long> errors,
    Map<String, Long> latencies)
    implements JsonRecord {
  /** How many samples are kept for each combination of value types, and how many combinations. */
  public static final int SAMPLES_MAX = 4;

  /** One of its sums. */
  public long count(Count count) {
    return counts.getOrDefault(count.name(), 0L);
  }

  /** A sum of half units, in units. */
  public double units(Count halves) {
    return count(halves) / 2.0;
  }

  /** The items that it returned, as a share of those that it read. */
  public double returnedShare() {
    return (double) count(Count.ITEMS_RETURNED) / Math.max(1, count(Count.ITEMS_READ));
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

  /** The same traffic under another shape. Sums of such patterns count only nodes of a cluster. */
  public AccessPattern as(Shape other) {
    Map<String, Long> sums = new HashMap<>(counts);
    sums.computeIfPresent(Count.NODES.name(), (_, nodes) -> nodes > 1 ? nodes : null);
    return new AccessPattern(other, example, plan, samples, sums, errors, latencies);
  }

  /** An upper bound of its memory. */
  public long bytes() {
    long characters = (long) shape.toString().length() + example.length();
    for (List<String> bodies : samples.values()) {
      characters += bodies.stream().mapToLong(String::length).sum();
    }
    return 1_000 + 2 * characters + 100L * latencies.size() + (plan == null ? 0 : plan.bytes());
  }

  AccessPattern plus(AccessPattern other) {
    Map<String, List<String>> both = new TreeMap<>(samples);
    other.samples.forEach((types, bodies) -> {
      if (both.size() < SAMPLES_MAX || both.containsKey(types)) {
        both.merge(
            types,
            bodies,
            (one, two) ->
                Stream.concat(one.stream(), two.stream()).distinct().limit(SAMPLES_MAX).toList());
      }
    });
    return new AccessPattern(
        shape,
        example,
        plan == null ? other.plan : plan,
        both,
        Traffic.sum(counts, other.counts),
        Traffic.sum(errors, other.errors),
        Traffic.sum(latencies, other.latencies));
  }
}
