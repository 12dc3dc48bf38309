package dev.partita.testing.history;

import java.util.Optional;

/** The outcome of an operation. */
public sealed interface Outcome {

  /** The operation took effect. Contains the number in its response, if any. */
  record Done(Optional<Long> answer) implements Outcome {}

  /** The operation's condition failed. Contains the number in the item at that time. */
  record Refused(Optional<Long> seen) implements Outcome {}

  /** It is unknown whether the operation took or will take effect. */
  record Unknown() implements Outcome {}
}
