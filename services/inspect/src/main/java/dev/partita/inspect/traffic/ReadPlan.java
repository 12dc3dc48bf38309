package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a Query, a Scan or a SELECT asks for.
 *
 * @param equal attributes of the filter that could be a partition key
 * @param ranges those that could be a sort key
 * @param filtered all attributes of the filter
 * @param projected the attributes that it returns, unless it {@code returnsAll}
 */
public record ReadPlan(
    boolean isScan,
    List<String> equal,
    List<String> ranges,
    List<String> filtered,
    List<String> projected,
    boolean returnsAll)
    implements JsonRecord {

  /** Whether responses contain all that it needs of a row, beyond the keys. */
  public boolean showsSizes() {
    return projected.containsAll(filtered);
  }

  /** An upper bound of its memory. */
  public int bytes() {
    return Stream.of(equal, ranges, filtered, projected)
        .flatMap(List::stream)
        .mapToInt(name -> 64 + 2 * name.length())
        .sum();
  }
}
