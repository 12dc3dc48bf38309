package dev.partita.migrate.control;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;
import java.util.UUID;

/**
 * A verification or a cut-over.
 *
 * @param id pairs the request with its reply
 * @param seconds for a verification, how long to wait for the replay; for a cut-over, how long the
 *     source must be without writes
 */
public record Job(String id, boolean finishes, boolean repairs, boolean reverses, long seconds) {
  static final RecordCodec<Job> CODEC =
      new RecordCodec<>(json ->
          new Job(
              json.member("Id", TEXT, Job::id),
              json.member("Finish", FLAG, Job::finishes),
              json.member("Repair", FLAG, Job::repairs),
              json.member("Reverse", FLAG, Job::reverses),
              json.member("Seconds", NUMBER, Job::seconds)));

  /** A verification. */
  public static Job verify(boolean repairs, long waitSeconds) {
    return new Job(UUID.randomUUID().toString(), false, repairs, false, waitSeconds);
  }

  /** A cut-over. */
  public static Job finish(boolean reverses, long quietSeconds) {
    return new Job(UUID.randomUUID().toString(), true, false, reverses, quietSeconds);
  }
}
