package dev.partita.inspect.remedy;

import java.util.List;
import java.util.Map;

/**
 * The requests that replace one read.
 *
 * @param sortBy the attributes by which the caller must sort their items; empty if it need not
 * @param added those of them that the read did not return
 */
public record Rewrite(
    Read read,
    String operation,
    List<Map<String, Object>> requests,
    List<String> sortBy,
    List<String> added) {
  /** The read as it is, for an index that changes under it. */
  public static Rewrite unchanged(Read read) {
    return new Rewrite(read, read.operation(), List.of(read.body()), List.of(), List.of());
  }
}
