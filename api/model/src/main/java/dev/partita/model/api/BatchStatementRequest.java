package dev.partita.model.api;

import dev.partita.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a BatchExecuteStatement.
 *
 * @param parametersProblem the error in the parameters, in AWS's words; null if there is none. A
 *     statement with such an error fails with a ValidationError; the rest of the batch runs
 */
public record BatchStatementRequest(
    String statement,
    @Nullable List<AttributeValue> parameters,
    @Nullable Boolean consistentRead,
    @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure,
    @Nullable String parametersProblem) {

  /** A statement with valid parameters. */
  public BatchStatementRequest(
      String statement,
      @Nullable List<AttributeValue> parameters,
      @Nullable Boolean consistentRead,
      @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure) {
    this(statement, parameters, consistentRead, returnValuesOnConditionCheckFailure, null);
  }
}
