package dev.partita.migrate.state;

import dev.partita.json.JsonRecord;

/**
 * A table and its copy.
 *
 * @param sourceId distinguishes the table from an earlier or later one with its name
 * @param streamArn of the source; empty if it is not followed
 * @param ownsStream whether the migration enabled the stream
 * @param expiryAttribute of the source's time to live at the beginning; empty if unknown or
 *     disabled
 */
public record TablePair(
    String source,
    String sourceId,
    String target,
    String targetId,
    String streamArn,
    boolean ownsStream,
    String expiryAttribute)
    implements JsonRecord {

  /** The opposite direction, which follows this stream of the target. */
  public TablePair reversed(String targetStreamArn) {
    return new TablePair(target, targetId, source, sourceId, targetStreamArn, false, "");
  }
}
