package dev.partita.engine.operation.statement;

import dev.partita.engine.operation.OperationErrors;
import dev.partita.engine.operation.TransactionErrors;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.CancellationReason;
import dev.partita.model.api.CancellationReasonCode;
import java.util.ArrayList;
import java.util.List;

/** The reasons that cancel a transaction before any of its statements is carried out. */
final class StatementReasons {
  private final List<CancellationReason> reasons = new ArrayList<>();

  /** Adds the reason for the next statement: its table does not exist. */
  void addTableNotFound() {
    reasons.add(
        new CancellationReason(
            CancellationReasonCode.RESOURCE_NOT_FOUND,
            OperationErrors.resourceNotFound().error().message()));
  }

  /** Adds the reason for the next statement: none unless {@code check} throws an ApiException. */
  void addCheck(Runnable check) {
    try {
      check.run();
      reasons.add(CancellationReason.none());
    } catch (ApiException wrong) {
      reasons.add(TransactionErrors.validation(wrong.error().message()));
    }
  }

  /** Cancels the transaction if a statement cannot be carried out. */
  void throwIfAny() {
    if (reasons.stream().anyMatch(reason -> reason.code() != CancellationReasonCode.NONE)) {
      throw new ApiException(ApiError.transactionCanceled(reasons));
    }
  }
}
