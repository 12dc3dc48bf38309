package dev.partita.testing.history;

import java.util.Optional;

/** An operation on an item that contains a number or does not exist. */
public sealed interface RegisterOperation {

  /** A strongly consistent read; returns the number. */
  record Read() implements RegisterOperation {}

  /** An unconditional put. */
  record Write(long number) implements RegisterOperation {}

  /** A put under the condition that the item contains this number, or does not exist. */
  record CompareAndSet(Optional<Long> expected, long number) implements RegisterOperation {}

  /** An atomic addition, which treats a missing item as zero; returns the sum. */
  record Add(long summand) implements RegisterOperation {}

  /** A delete; returns the old number. */
  record Delete() implements RegisterOperation {}

  /** The content of the item after the operation. */
  default Optional<Long> apply(Optional<Long> before) {
    return switch (this) {
      case Read read -> before;
      case Write write -> Optional.of(write.number());
      case CompareAndSet swap ->
          before.equals(swap.expected()) ? Optional.of(swap.number()) : before;
      case Add add -> Optional.of(before.orElse(0L) + add.summand());
      case Delete delete -> Optional.empty();
    };
  }

  /** Whether the outcome is correct for an item with this content before the operation. */
  default boolean allows(Optional<Long> before, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Unknown unknown -> true;
      case Outcome.Refused refused ->
          this instanceof CompareAndSet swap
              && !before.equals(swap.expected())
              && refused.seen().equals(before);
      case Outcome.Done done ->
          switch (this) {
            case Read read -> done.answer().equals(before);
            case Write write -> true;
            case CompareAndSet swap -> before.equals(swap.expected());
            case Add add -> done.answer().equals(apply(before));
            case Delete delete -> done.answer().equals(before);
          };
    };
  }
}
