package dev.partita.migrate.control;

import dev.partita.base.Omissions;
import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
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
    @Name("Finish") boolean finishes,
    @Name("Repair") boolean repairs,
    @Name("Reverse") boolean reverses,
    long seconds,
    @Name("Rehearse") boolean rehearses,
    @Name("AcceptOmissions") boolean acceptsOmissions)
    implements JsonRecord {

  /** A verification. */
  public static Job verify(boolean repairs, long waitSeconds) {
    return new Job(UUID.randomUUID().toString(), false, repairs, false, waitSeconds, false, false);
  }

  /** A cut-over. */
  public static Job finish(boolean reverses, long quietSeconds) {
    return new Job(UUID.randomUUID().toString(), true, false, reverses, quietSeconds, false, false);
  }

  /** The rehearsal of a cut-over. */
  public static Job rehearse(boolean reverses, long quietSeconds) {
    return new Job(UUID.randomUUID().toString(), false, false, reverses, quietSeconds, true, false);
  }

  /** This cut-over or rehearsal with the user's answer to omissions. */
  public Job with(Omissions omissions) {
    return new Job(id, finishes, repairs, reverses, seconds, rehearses, omissions.areAccepted());
  }

  /** Whether the target may lack settings of the source. */
  public Omissions omissions() {
    return new Omissions(acceptsOmissions);
  }
}
