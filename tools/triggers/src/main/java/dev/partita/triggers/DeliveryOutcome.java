package dev.partita.triggers;

import java.util.Set;

/** The result of passing a batch to a {@link TriggerHandler}. */
public sealed interface DeliveryOutcome {

  /** The handler has processed all records. */
  record Delivered() implements DeliveryOutcome {}

  /**
   * The handler has failed and may have processed nothing.
   *
   * @param cause for the log and the dead-letter file
   */
  record Failed(String cause) implements DeliveryOutcome {}

  /**
   * The handler has processed the records before the first of these. That record and all after it
   * are delivered again.
   *
   * @param sequenceNumbers of records in the batch; if one is not in the batch, the whole batch has
   *     failed
   */
  record PartlyFailed(Set<String> sequenceNumbers) implements DeliveryOutcome {

    /** Copies the set. */
    public PartlyFailed {
      sequenceNumbers = Set.copyOf(sequenceNumbers);
    }
  }
}
