package dev.partita.engine.parts;

import dev.partita.base.Bytes;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;

/**
 * From a coordinator to a worker.
 *
 * @param attempt chosen at random for each start
 * @param group that the worker must lead
 * @param catalogVersion that the worker must know before it begins
 */
record PartRequest(
    Action action, long attempt, int group, long catalogVersion, Bytes job, Bytes checkpoint) {
  private static final int ACTION = 1;
  private static final int ATTEMPT = 2;
  private static final int GROUP = 3;
  private static final int CATALOG_VERSION = 4;
  private static final int JOB = 5;
  private static final int CHECKPOINT = 6;

  /** The names are sent between nodes. */
  enum Action {
    START,
    POLL,
    STOP
  }

  static PartRequest of(Action action, long attempt) {
    Bytes none = Bytes.wrap(new byte[0]);
    return new PartRequest(action, attempt, 0, 0, none, none);
  }

  byte[] encode() {
    return new FieldWriter()
        .text(ACTION, action.name())
        .integer(ATTEMPT, attempt)
        .integer(GROUP, group)
        .integer(CATALOG_VERSION, catalogVersion)
        .bytes(JOB, job.array())
        .bytes(CHECKPOINT, checkpoint.array())
        .toRecord();
  }

  static PartRequest decode(byte[] message) {
    FieldReader fields = FieldReader.ofRecord(message);
    return new PartRequest(
        Action.valueOf(fields.text(ACTION)),
        fields.integer(ATTEMPT, 0),
        (int) fields.integer(GROUP, 0),
        fields.integer(CATALOG_VERSION, 0),
        Bytes.wrap(fields.bytes(JOB)),
        Bytes.wrap(fields.bytes(CHECKPOINT)));
  }
}
