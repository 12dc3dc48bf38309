package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All that one or more nodes have seen since they were started or cleared.
 *
 * @param untracked requests whose pattern or table found no room
 */
public record Traffic(List<AccessPattern> patterns, List<TableUse> tables, long untracked)
    implements JsonRecord {
  /** No requests. */
  public static final Traffic NONE = new Traffic(List.of(), List.of(), 0);

  /** The number of requests in its patterns. */
  public long requests() {
    return patterns.stream().mapToLong(pattern -> pattern.count(Count.REQUESTS)).sum();
  }

  /** The traffic of both nodes. */
  public Traffic plus(Traffic other) {
    return new Traffic(
        merge(patterns, other.patterns, AccessPattern::shape, AccessPattern::plus),
        merge(tables, other.tables, TableUse::name, TableUse::plus),
        untracked + other.untracked);
  }

  static <T> List<T> merge(List<T> one, List<T> other, Function<T, ?> key, BinaryOperator<T> plus) {
    Map<Object, T> merged = new LinkedHashMap<>();
    Stream.concat(one.stream(), other.stream())
        .forEach(each -> merged.merge(key.apply(each), each, plus));
    return List.copyOf(merged.values());
  }

  static Map<String, Long> sum(Map<String, Long> one, Map<String, Long> other) {
    Map<String, Long> sum = new TreeMap<>(one);
    other.forEach((key, count) -> sum.merge(key, count, Long::sum));
    return sum;
  }
}
