package dev.partita.backup.parts;

/** What a part covers and how far it is: a record that {@link RecordJson} can write. */
public interface Checkpoint {
  /** The part runs on the leader of the group that holds this hash of the job's table. */
  long location();
}
