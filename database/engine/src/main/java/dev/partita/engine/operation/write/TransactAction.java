package dev.partita.engine.operation.write;

import dev.partita.model.api.CancellationReasonCode;

/**
 * What a transaction does to one item, its expressions bound.
 *
 * @param tableName as the request names the table
 */
public record TransactAction(String tableName, BoundWrite write, OnFailure onFailure) {

  /**
   * The reason that a failed condition gives.
   *
   * @param returnsItem whether it returns the item
   */
  public record OnFailure(CancellationReasonCode code, String message, boolean returnsItem) {
    /** As TransactWriteItems has it. */
    public static OnFailure of(boolean returnsItem) {
      return new OnFailure(
          CancellationReasonCode.CONDITIONAL_CHECK_FAILED,
          "The conditional request failed",
          returnsItem);
    }
  }
}
