package dev.partita.access.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A decision about one request. Any text may come from a client: the log shortens and escapes it.
 * No text may contain a secret or an item value.
 *
 * @param principal the caller's ARN; null if the caller is not authenticated
 * @param accessKeyId the key that the request named; null if there is none
 * @param action such as {@code dynamodb:PutItem}, or the method and path of an admin request
 * @param resources the ARNs of the tables or other resources; empty if they are unknown
 * @param source the client's IP address
 * @param secure whether the connection uses TLS
 * @param reason why the request is refused, such as {@code AccessDeniedException}
 */
public record AuditRecord(
    @Nullable String principal,
    @Nullable String accessKeyId,
    String action,
    List<String> resources,
    @Nullable String source,
    boolean secure,
    Decision decision,
    @Nullable String reason,
    @Nullable String requestId) {

  /** What happened to the request. */
  public enum Decision {
    /** It was passed on. It may still have failed for another reason. */
    ALLOWED,
    /** It was refused. */
    DENIED,
    /** It was passed on in mode {@code warn}; mode {@code required} would refuse it. */
    WOULD_DENY,
    /** An identity command has changed the resources. It follows the record of the decision. */
    APPLIED
  }
}
