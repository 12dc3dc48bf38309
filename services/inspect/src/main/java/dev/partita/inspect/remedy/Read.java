package dev.partita.inspect.remedy;

import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.model.expression.FilterTerm;
import dev.partita.model.expression.Projection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A recorded Query, Scan or SELECT.
 *
 * @param body as it was sent, but for all segments
 * @param source the table or index that it reads
 * @param key the terms of its key condition; none for a scan
 * @param projection null if it only counts
 * @param isForward null unless it names a direction
 */
public record Read(
    String operation,
    Map<String, Object> body,
    String table,
    ResourceUse source,
    List<FilterTerm> key,
    List<FilterTerm> filter,
    @Nullable Projection projection,
    boolean isConsistent,
    boolean isSegment,
    @Nullable Boolean isForward,
    @Nullable Integer limit) {
  /** Whether it has no key condition. */
  public boolean isScan() {
    return key.isEmpty();
  }

  /** The attributes by which its items are ordered; none for a scan. */
  public List<String> order() {
    return isScan() ? List.of() : source.sortKey();
  }

  /** Whether it returns the greatest sort key first. */
  public boolean isDescending() {
    return Boolean.FALSE.equals(isForward);
  }

  /** Whether its caller evidently relies on the order. */
  public boolean needsOrder() {
    return !order().isEmpty() && (isForward != null || limit != null);
  }
}
