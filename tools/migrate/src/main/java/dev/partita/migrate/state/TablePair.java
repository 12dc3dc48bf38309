package dev.partita.migrate.state;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;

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
    String expiryAttribute) {
  static final RecordCodec<TablePair> CODEC =
      new RecordCodec<>(json ->
          new TablePair(
              json.member("Source", TEXT, TablePair::source),
              json.member("SourceId", TEXT, TablePair::sourceId),
              json.member("Target", TEXT, TablePair::target),
              json.member("TargetId", TEXT, TablePair::targetId),
              json.member("StreamArn", TEXT, TablePair::streamArn),
              json.member("OwnsStream", FLAG, TablePair::ownsStream),
              json.member("ExpiryAttribute", TEXT, TablePair::expiryAttribute)));

  /** The opposite direction, which follows this stream of the target. */
  public TablePair reversed(String targetStreamArn) {
    return new TablePair(target, targetId, source, sourceId, targetStreamArn, false, "");
  }
}
