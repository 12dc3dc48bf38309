package dev.partita.engine.group;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Receives the outcome of a write; the caller may stop waiting for it. */
@FunctionalInterface
public interface OutcomeCallback extends Consumer<Outcome> {

  /** Whether the caller has stopped waiting. Any thread. */
  default boolean isAbandoned() {
    return false;
  }

  /**
   * Whether the write is known to be the only one of its request. Admission control counts callers,
   * and takes any other write for a part of a full batch.
   */
  default boolean isWholeRequest() {
    return false;
  }

  /** A callback for a caller that may stop waiting; {@code abandoned} then returns true. */
  static OutcomeCallback of(BooleanSupplier abandoned, Consumer<Outcome> taker) {
    return of(abandoned, /* isWholeRequest= */ false, taker);
  }

  /** As above, with the result of {@link #isWholeRequest}. */
  static OutcomeCallback of(
      BooleanSupplier abandoned, boolean isWholeRequest, Consumer<Outcome> taker) {
    return new OutcomeCallback() {
      @Override
      public boolean isWholeRequest() {
        return isWholeRequest;
      }

      @Override
      public void accept(Outcome outcome) {
        taker.accept(outcome);
      }

      @Override
      public boolean isAbandoned() {
        return abandoned.getAsBoolean();
      }
    };
  }
}
