package dev.partita.iam;

import org.jspecify.annotations.Nullable;

/**
 * The result of an evaluation, with the statement that decided it.
 *
 * @param kind of the deciding policy, or of the policies that lack an Allow; null if no policy was
 *     involved
 * @param policy the name of the deciding policy; null if no statement decided
 * @param statement its position in the policy, from 1; 0 if no statement decided
 * @param sid its Sid, if it has one
 */
public record Decision(
    Outcome outcome,
    @Nullable PolicyKind kind,
    @Nullable String policy,
    int statement,
    @Nullable String sid) {

  /** Why a request is allowed or denied. */
  public enum Outcome {
    ALLOWED,
    /** A Deny statement matches. */
    EXPLICIT_DENY,
    /** No Allow statement matches. */
    IMPLICIT_DENY,
    /** The evaluation exceeded its work limit. */
    TOO_COMPLEX
  }

  /** A decision that no statement made. */
  public static Decision of(Outcome outcome, @Nullable PolicyKind kind) {
    return new Decision(outcome, kind, null, 0, null);
  }

  /** Whether the request may be executed. */
  public boolean allowed() {
    return outcome == Outcome.ALLOWED;
  }

  /** One line for an administrator. Unlike {@link #message}, it names the policy. */
  public String explanation() {
    return switch (outcome) {
      case ALLOWED ->
          policy == null ? "allowed: the root user needs no policy" : "allowed by " + source();
      case EXPLICIT_DENY -> "denied by " + source();
      case IMPLICIT_DENY -> "denied: no " + noun() + " allows the action";
      case TOO_COMPLEX -> "denied: the policies are too complex to evaluate for this request";
    };
  }

  /** The text of AWS's AccessDeniedException for a denial. */
  public String message(Principal principal, String action, String resource) {
    String start =
        "User: "
            + principal.arn()
            + " is not authorized to perform: "
            + action
            + " on resource: "
            + resource;
    return switch (outcome) {
      case ALLOWED -> throw new IllegalStateException("The request is allowed");
      case EXPLICIT_DENY ->
          start
              + " with an explicit deny in "
              + (kind == PolicyKind.IDENTITY ? "an " : "a ")
              + noun();
      case IMPLICIT_DENY -> start + " because no " + noun() + " allows the " + action + " action";
      case TOO_COMPLEX -> start + " because the policies are too complex to evaluate";
    };
  }

  private String noun() {
    return kind == null ? "policy" : kind.noun();
  }

  private String source() {
    return statement == 0
        ? noun() + " " + policy + ", which cannot be read"
        : "statement "
            + statement
            + (sid == null ? "" : " (" + sid + ")")
            + " of "
            + noun()
            + " "
            + policy;
  }
}
