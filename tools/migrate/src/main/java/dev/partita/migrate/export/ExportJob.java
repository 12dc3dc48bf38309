package dev.partita.migrate.export;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;
import java.util.UUID;

/**
 * How far the export of a table has come.
 *
 * @param token makes a repeated request start no second export
 * @param notBeforeMillis 0 until the spool has begun, then the expected end of the wait for the
 *     request (older builds wait for it), then {@link #DUE}
 * @param arn empty until the export has started
 * @param isLoading whether the progress of its files is stored
 */
record ExportJob(String token, long notBeforeMillis, String arn, boolean isLoading) {
  /** The wait is over. */
  static final long DUE = 1;

  static final RecordCodec<ExportJob> CODEC =
      new RecordCodec<>(json ->
          new ExportJob(
              json.member("ClientToken", TEXT, ExportJob::token),
              json.member("NotBeforeMillis", NUMBER, ExportJob::notBeforeMillis),
              json.member("ExportArn", TEXT, ExportJob::arn),
              json.member("Loading", FLAG, ExportJob::isLoading)));

  static ExportJob unstarted(long notBeforeMillis) {
    return new ExportJob(UUID.randomUUID().toString(), notBeforeMillis, "", false);
  }

  ExportJob notBefore(long millis) {
    return new ExportJob(token, millis, arn, isLoading);
  }

  ExportJob started(String exportArn) {
    return new ExportJob(token, notBeforeMillis, exportArn, false);
  }

  ExportJob loading() {
    return new ExportJob(token, notBeforeMillis, arn, true);
  }
}
