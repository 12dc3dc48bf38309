package dev.partita.model.api;

/**
 * Decides which semantic errors AWS reports with a count: since 2026 it puts {@code 1 validation
 * error detected: } before some of them, as it always did for violations of the API model.
 *
 * <ul>
 *   <li>PutItem, UpdateItem and DeleteItem: empty sets or duplicates in sets, {@code NULL} that is
 *       false, numbers that break the rules, syntax and misuse of expressions and of Expected,
 *       unused or empty names or values, overlapping paths, an invalid ReturnValues. These use
 *       {@link #error}.
 *   <li>Query and Scan: members that do not fit Select.
 *   <li>All other errors have no prefix: other operations, key types and missing keys, item sizes,
 *       empty attribute values, paths that do not fit the item.
 * </ul>
 *
 * <p>Source: captures of other implementations on AWS, 2026.
 */
public final class SemanticErrorPrefix {
  private static final String COUNTED = "1 validation error detected: ";

  private SemanticErrorPrefix() {}

  /** The prefix of errors that AWS counts for {@code request}; may be empty. */
  public static String of(ApiRequest request) {
    boolean counted =
        request instanceof PutItemRequest
            || request instanceof UpdateItemRequest
            || request instanceof DeleteItemRequest;
    return counted ? COUNTED : "";
  }

  /** A ValidationException of a kind that AWS counts for some operations. */
  public static ApiException error(ApiRequest request, String message) {
    return ApiException.validation(of(request) + message);
  }
}
