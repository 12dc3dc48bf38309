package dev.partita.replication;

/** The outcome of appending an entry. */
public sealed interface AppendOutcome {

  /** Durable and applied; {@code position} is the entry's. */
  record Applied(LogPosition position) implements AppendOutcome {}

  /** Nothing was applied, and nothing will be. Trying again is safe, perhaps on another node. */
  record NotAppended(Reason reason) implements AppendOutcome {}

  /**
   * The entry may have been applied, or may still be. The leadership that appended it is over: the
   * log refuses further entries of its term, and reports a new leadership when the store shows
   * whether the entry was applied.
   */
  record Unknown() implements AppendOutcome {}

  /** Why the entry was refused. */
  enum Reason {
    /** The disk is nearly full, or was full and the store has not recovered yet. */
    DISK_FULL("the disk is full"),
    /** Another replica leads the group. */
    NOT_LEADER("another replica leads the group"),
    /** The log is closed or has failed. */
    CLOSED("the server is stopping"),
    /** Only from the catalog: the change places a partition in a group that takes none. */
    GROUP_NOT_READY("a replication group has just stopped taking partitions");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** A text for the client. */
    public String text() {
      return text;
    }
  }
}
