package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.RequestRouter;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;

/** Finds the tables that requests about tags name: by ARN only, and only those of the account. */
public final class TaggedTables {
  private static final int ARN_ACCOUNT = 4;

  private final RequestRouter router;
  private final ServerIdentity identity;

  public TaggedTables(RequestRouter router, ServerIdentity identity) {
    this.router = router;
    this.identity = identity;
  }

  /**
   * The table of an ARN.
   *
   * @param operation its name, for the error
   * @throws ApiException if there is none, or it is another account's
   */
  TableDescriptor find(String operation, String arn) {
    if (!arn.startsWith("arn:")) {
      throw ApiException.validation("Invalid ResourceArn: ARNs must start with 'arn:': " + arn);
    }
    if (!arn.contains(":table/") || arn.substring(arn.indexOf(":table/") + 7).contains("/")) {
      throw ApiException.invalidValues("Invalid ResourceArn: " + arn);
    }
    String[] parts = arn.split(":", -1);
    if (parts.length > ARN_ACCOUNT && !parts[ARN_ACCOUNT].equals(identity.accountId())) {
      throw new ApiException(
          new ApiError(
              ErrorType.ACCESS_DENIED,
              "User is not authorized to perform: dynamodb:" + operation + " on resource: " + arn));
    }
    TableDescriptor table = router.findByArn(arn);
    if (table == null || table.derived().load() != null) {
      throw new ApiException(
          new ApiError(
              ErrorType.RESOURCE_NOT_FOUND,
              "Requested resource not found: ResourceArn: " + arn + " not found"));
    }
    return table;
  }
}
