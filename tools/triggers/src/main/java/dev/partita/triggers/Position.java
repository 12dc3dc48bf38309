package dev.partita.triggers;

import java.time.Instant;

/** How far a shard was delivered. */
sealed interface Position {

  /** Where reading continues, as text. */
  default String text() {
    return switch (this) {
      case TrimHorizon _ -> "its oldest record";
      case Latest(Instant since) -> "records written after " + since;
      case After(String sequenceNumber) -> "the record after " + sequenceNumber;
      case Finished _ -> "its end";
    };
  }

  /** Nothing was delivered; the oldest record is next. */
  record TrimHorizon() implements Position {}

  /**
   * Nothing was delivered; records written after this moment are next. The moment is stored in
   * seconds, so after a restart some records from just before it may be delivered as well.
   */
  record Latest(Instant since) implements Position {}

  /** Everything up to this record was delivered. */
  record After(String sequenceNumber) implements Position {}

  /** Everything was delivered, and the shard is closed. */
  record Finished() implements Position {}
}
