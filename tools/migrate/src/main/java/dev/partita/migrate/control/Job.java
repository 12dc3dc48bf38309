package dev.partita.migrate.control;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;
import java.util.UUID;

/**
 * A verification, a cut-over or its rehearsal.
 *
 * @param id pairs the request with its reply
 * @param finishes false for a rehearsal, which a process of an earlier release then takes for a
 *     verification
 * @param seconds for a verification, how long to wait for the replay; for a cut-over, how long the
 *     source must be without writes
 */
public record Job(
    String id,
    boolean finishes,
    boolean repairs,
    boolean reverses,
    long seconds,
    boolean rehearses) {
  static final RecordCodec<Job> CODEC =
      new RecordCodec<>(json ->
          new Job(
              json.member("Id", TEXT, Job::id),
              json.member("Finish", FLAG, Job::finishes),
              json.member("Repair", FLAG, Job::repairs),
              json.member("Reverse", FLAG, Job::reverses),
              json.member("Seconds", NUMBER, Job::seconds),
              json.member("Rehearse", FLAG, Job::rehearses)));

  /** A verification. */
  public static Job verify(boolean repairs, long waitSeconds) {
    return new Job(UUID.randomUUID().toString(), false, repairs, false, waitSeconds, false);
  }

  /** A cut-over. */
  public static Job finish(boolean reverses, long quietSeconds) {
    return new Job(UUID.randomUUID().toString(), true, false, reverses, quietSeconds, false);
  }

  /** The rehearsal of a cut-over. */
  public static Job rehearse(boolean reverses, long quietSeconds) {
    return new Job(UUID.randomUUID().toString(), false, false, reverses, quietSeconds, true);
  }
}
