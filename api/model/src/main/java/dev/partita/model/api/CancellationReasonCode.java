package dev.partita.model.api;

/** Why one part of a transaction caused its cancellation, or that it did not. */
public enum CancellationReasonCode {
  /** This part did not cause the cancellation. */
  NONE("None"),
  CONDITIONAL_CHECK_FAILED("ConditionalCheckFailed"),
  ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED("ItemCollectionSizeLimitExceeded"),
  TRANSACTION_CONFLICT("TransactionConflict"),
  PROVISIONED_THROUGHPUT_EXCEEDED("ProvisionedThroughputExceeded"),
  THROTTLING_ERROR("ThrottlingError"),
  VALIDATION_ERROR("ValidationError"),
  ACCESS_DENIED("AccessDenied"),
  /** A PartiQL INSERT of a key that exists. */
  DUPLICATE_ITEM("DuplicateItem"),
  /** A PartiQL statement on a missing table. */
  RESOURCE_NOT_FOUND("ResourceNotFound");

  private final String text;

  CancellationReasonCode(String text) {
    this.text = text;
  }

  /** The code in the API. */
  public String text() {
    return text;
  }
}
