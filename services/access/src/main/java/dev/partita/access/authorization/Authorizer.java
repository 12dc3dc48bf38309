package dev.partita.access.authorization;

import dev.partita.base.Clock;
import dev.partita.iam.AccessRequest;
import dev.partita.iam.ConditionKeys;
import dev.partita.iam.Decision;
import dev.partita.iam.Evaluator;
import dev.partita.iam.Policy;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.RequestContext;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides single actions of any service, with the condition keys that every request has. */
public final class Authorizer {
  private final Enforcement enforcement;
  private final Clock clock;
  private final String region;

  /** An authorizer for requests to {@code region}. */
  public Authorizer(Enforcement enforcement, Clock clock, String region) {
    this.enforcement = enforcement;
    this.clock = clock;
    this.region = region;
  }

  /** Decides and enforces an action. Returns the error, or null if the request continues. */
  public @Nullable ApiError check(RequestContext context, String action, String resource) {
    return check(context, new AccessRequest(action, resource, ConditionKeys.NONE), null);
  }

  /** The same, with further condition keys and a resource or trust policy. */
  public @Nullable ApiError check(
      RequestContext context, AccessRequest request, @Nullable Policy attached) {
    Requester requester;
    try {
      requester = enforcement.requester(context);
    } catch (ApiException unverified) {
      return unverified.error();
    }
    if (requester == null) {
      return null;
    }
    Decision decision = decide(requester, request, attached);
    String action = request.action();
    String message =
        decision.allowed()
            ? ""
            : decision.message(requester.principal(), action, request.resource());
    String operation = action.substring(action.indexOf(':') + 1);
    Verdict verdict =
        new Verdict(requester, operation, action, request.resource(), decision, message);
    return enforcement.enforce(context, verdict)
        ? null
        : new ApiError(ErrorType.ACCESS_DENIED, message);
  }

  /** Decides an action without enforcing, counting or auditing it. */
  public Decision decide(Requester requester, AccessRequest request, @Nullable Policy attached) {
    ConditionKeys keys = request.keys().or(key -> globalKey(requester, key));
    return Evaluator.decide(
        requester.principal(),
        new AccessRequest(request.action(), request.resource(), keys),
        attached,
        enforcement.selections());
  }

  private @Nullable List<String> globalKey(Requester requester, String key) {
    String value =
        switch (key) {
          case "aws:sourceip" -> withoutZone(requester.sourceIp());
          case "aws:useragent" -> requester.userAgent();
          case "aws:securetransport" -> String.valueOf(requester.secure());
          case "aws:currenttime" -> Instant.ofEpochSecond(clock.wallMillis() / 1000).toString();
          case "aws:epochtime" -> String.valueOf(clock.wallMillis() / 1000);
          case "aws:requestedregion" -> region;
          case "aws:resourceaccount" -> requester.principal().account();
          case "aws:viaawsservice" -> "false";
          default -> null;
        };
    return value == null ? null : List.of(value);
  }

  /** A link-local IPv6 address may end in a zone, which no range in a policy has. */
  private static @Nullable String withoutZone(@Nullable String address) {
    return address == null ? null : address.split("%", 2)[0];
  }
}
