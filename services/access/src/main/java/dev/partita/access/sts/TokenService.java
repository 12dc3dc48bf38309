package dev.partita.access.sts;

import dev.partita.access.authorization.Authorizer;
import dev.partita.access.gate.AccessState;
import dev.partita.access.gate.Authenticator;
import dev.partita.access.gate.Enforcer;
import dev.partita.access.gate.Form;
import dev.partita.access.gate.Session;
import dev.partita.access.gate.SessionTokens;
import dev.partita.access.gate.VerifiedContext;
import dev.partita.access.identity.Profile;
import dev.partita.access.identity.Role;
import dev.partita.access.signature.AuthenticationException;
import dev.partita.base.Clock;
import dev.partita.http.HttpRequest;
import dev.partita.http.HttpResponse;
import dev.partita.http.RequestHandler;
import dev.partita.http.Responder;
import dev.partita.http.query.QueryXml;
import dev.partita.iam.AccessRequest;
import dev.partita.iam.ConditionKeys;
import dev.partita.iam.Policy;
import dev.partita.iam.PolicyException;
import dev.partita.iam.PolicyKind;
import dev.partita.iam.Principal;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves the three operations in the query protocol. Source: the API model of STS, 2011-06-15. */
public final class TokenService implements RequestHandler {
  private static final String ASSUME_ROLE = "sts:AssumeRole";
  private static final String CALLER_IDENTITY = "GetCallerIdentity";
  private static final String DURATION = "DurationSeconds";
  private static final int SECONDS_MIN = 900;
  private static final int HOUR = 3600;

  private final AccessState state;
  private final Authenticator authenticator;
  private final Enforcer enforcer;
  private final Clock clock;

  /** An error of STS. */
  private static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    Refused(int status, String code, String message) {
      super(message, null, false, false);
      this.status = status;
      this.code = code;
    }

    static Refused invalid(String message) {
      return new Refused(400, "ValidationError", message);
    }

    static Refused unknown(String action) {
      return new Refused(
          400, "InvalidAction", "Could not find operation " + action + " for version 2011-06-15");
    }
  }

  /** The actions that a caller has. */
  private interface Actions {
    Map<String, ?> execute(String action, Map<String, String> form)
        throws Refused, AuthenticationException;
  }

  /** Creates the service. */
  public TokenService(
      AccessState state, Authenticator authenticator, Enforcer enforcer, Clock clock) {
    this.state = state;
    this.authenticator = authenticator;
    this.enforcer = enforcer;
    this.clock = clock;
  }

  @Override
  public void handle(HttpRequest request, Responder responder) {
    VerifiedContext caller = (VerifiedContext) Objects.requireNonNull(request.verification());
    HttpResponse response =
        respond(
            request,
            (action, form) ->
                switch (action) {
                  case CALLER_IDENTITY -> callerIdentity(caller, form);
                  case "GetSessionToken" -> sessionToken(caller, form);
                  case "AssumeRole" -> assumeRole(caller, form);
                  default -> throw Refused.unknown(action);
                });
    responder.respond(() -> response);
  }

  /**
   * Serves a caller without a verified signature, which modes open and warn admit. It is the root
   * user of {@code account} and gets no credentials, because they would outlast the mode. Its other
   * parameters are not checked: they may be a signature of version 2.
   */
  public static HttpResponse respondUnverified(String account, HttpRequest request) {
    return respond(
        request,
        (action, _) -> {
          if (!action.equals(CALLER_IDENTITY)) {
            throw Refused.unknown(action);
          }
          return identity(Principal.root(account));
        });
  }

  private static HttpResponse respond(HttpRequest request, Actions actions) {
    Map<String, String> form = Form.parse(request.body());
    String action = form.getOrDefault("Action", "");
    String requestId = request.requestId();
    if (form.isEmpty() && request.body().length > 0) {
      return QueryXml.STS.error(
          400, "InvalidParameterValue", "The request is malformed.", requestId);
    }
    try {
      return QueryXml.STS.result(action, actions.execute(action, form), requestId);
    } catch (Refused refused) {
      return QueryXml.STS.error(
          refused.status, refused.code, String.valueOf(refused.getMessage()), requestId);
    } catch (AuthenticationException noKey) {
      return QueryXml.STS.error(
          503, noKey.queryCode(), String.valueOf(noKey.getMessage()), requestId);
    }
  }

  private Map<String, ?> callerIdentity(VerifiedContext caller, Map<String, String> form)
      throws Refused {
    refuseOthers(form, List.of());
    decide(caller, "sts:GetCallerIdentity", "*", null);
    return identity(caller.principal());
  }

  private static Map<String, ?> identity(Principal principal) {
    Map<String, String> identity = new LinkedHashMap<>();
    identity.put("Arn", principal.arn());
    identity.put("UserId", principal.userId());
    identity.put("Account", principal.account());
    return identity;
  }

  private Map<String, ?> sessionToken(VerifiedContext caller, Map<String, String> form)
      throws Refused, AuthenticationException {
    refuseOthers(form, List.of(DURATION));
    int seconds = seconds(form, 36 * HOUR, 12 * HOUR);
    decide(
        caller,
        "sts:GetSessionToken",
        "*",
        caller.session().isTemporary()
            ? "Cannot call GetSessionToken with session credentials"
            : null);
    boolean isRoot = caller.principal().type() == Principal.Type.ROOT;
    return Map.of(
        "Credentials", credentials(caller, null, isRoot ? Math.min(seconds, HOUR) : seconds));
  }

  private Map<String, ?> assumeRole(VerifiedContext caller, Map<String, String> form)
      throws Refused, AuthenticationException {
    refuseOthers(form, List.of("RoleArn", "RoleSessionName", DURATION, "Policy", "ExternalId"));
    String arn = member(form, "RoleArn", ".{20,2048}");
    String sessionName = member(form, "RoleSessionName", "[\\w+=,.@-]{2,64}");
    int seconds = seconds(form, 12 * HOUR, HOUR);
    String policy = sessionPolicy(form.get("Policy"));
    Map<String, List<String>> keys = new HashMap<>();
    keys.put("sts:RoleSessionName", List.of(sessionName));
    if (form.containsKey("ExternalId")) {
      keys.put("sts:ExternalId", List.of(member(form, "ExternalId", "[\\w+=,.@:/-]{2,1224}")));
    }
    Role role = trustingRole(caller, arn, ConditionKeys.of(keys));
    if (caller.session().isRole() && seconds > HOUR) {
      throw Refused.invalid(
          "The requested DurationSeconds exceeds the 1 hour session limit for roles assumed by"
              + " role chaining.");
    }
    if (seconds > role.sessionSecondsMax()) {
      throw Refused.invalid(
          "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    }
    Profile profile = role.profile();
    Principal assumed =
        state.identities().principal(caller.principal().account(), role, sessionName, 0);
    Session.Assumption assumption =
        new Session.Assumption(profile.name(), profile.id(), sessionName, policy);
    Map<String, String> user = new LinkedHashMap<>();
    user.put("AssumedRoleId", assumed.userId());
    user.put("Arn", assumed.arn());
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("Credentials", credentials(caller, assumption, seconds));
    result.put("AssumedRoleUser", user);
    return result;
  }

  /** A missing role and a denial look the same. */
  private Role trustingRole(VerifiedContext caller, String arn, ConditionKeys keys) throws Refused {
    String prefix = "arn:aws:iam::" + caller.principal().account() + ":role/";
    Role role =
        arn.startsWith(prefix) ? state.identities().role(arn.substring(prefix.length())) : null;
    boolean isTrusted =
        role != null
            && arn.equals(prefix + role.profile().name())
            && new Authorizer(enforcer, clock, caller.region())
                .decide(
                    caller.requester(),
                    new AccessRequest(ASSUME_ROLE, arn, keys),
                    Policy.stored(PolicyKind.TRUST, role.profile().name(), role.trustPolicy()))
                .allowed();
    String denial =
        "User: %s is not authorized to perform: %s on resource: %s"
            .formatted(caller.principal().arn(), ASSUME_ROLE, arn);
    decide(caller, ASSUME_ROLE, arn, isTrusted ? null : denial);
    return Objects.requireNonNull(role);
  }

  /** A denial holds in mode warn too, because the credentials would outlast that mode. */
  private void decide(
      VerifiedContext caller, String action, String resource, @Nullable String denial)
      throws Refused {
    enforcer.record(caller, caller.requester(), action, resource, denial, denial == null);
    if (denial != null) {
      throw new Refused(403, "AccessDenied", denial);
    }
  }

  private Map<String, ?> credentials(
      VerifiedContext caller, Session.@Nullable Assumption role, int seconds)
      throws AuthenticationException {
    Session session = caller.session().derive(role, clock.wallMillis(), seconds);
    SessionTokens tokens = authenticator.tokens();
    Map<String, Object> credentials = new LinkedHashMap<>();
    credentials.put("AccessKeyId", session.accessKeyId());
    credentials.put("SecretAccessKey", tokens.secret(session.accessKeyId()));
    credentials.put("SessionToken", tokens.token(session));
    credentials.put("Expiration", Instant.ofEpochMilli(session.expiresMillis()));
    return credentials;
  }

  private static String sessionPolicy(@Nullable String json) throws Refused {
    try {
      return json == null ? "" : Policy.parse(PolicyKind.SESSION, "Policy", json).document();
    } catch (PolicyException invalid) {
      throw new Refused(400, "MalformedPolicyDocument", String.valueOf(invalid.getMessage()));
    }
  }

  /** SDKs send an empty list as a parameter without a value. */
  private static void refuseOthers(Map<String, String> form, List<String> known) throws Refused {
    for (Map.Entry<String, String> parameter : form.entrySet()) {
      String name = parameter.getKey();
      if (!known.contains(name)
          && !name.equals("Action")
          && !name.equals("Version")
          && !parameter.getValue().isEmpty()) {
        throw Refused.invalid("Partita does not support the parameter " + name.split("\\.", 2)[0]);
      }
    }
  }

  private static String member(Map<String, String> form, String name, String pattern)
      throws Refused {
    String value = form.get(name);
    if (value == null || !value.matches(pattern)) {
      throw violation(
          name,
          value,
          value == null ? "not be null" : "satisfy regular expression pattern: " + pattern);
    }
    return value;
  }

  private static int seconds(Map<String, String> form, int greatest, int absent) throws Refused {
    if (!form.containsKey(DURATION)) {
      return absent;
    }
    String text = member(form, DURATION, "[0-9]{1,9}");
    int seconds = Integer.parseInt(text);
    if (seconds < SECONDS_MIN) {
      throw violation(DURATION, text, "have value greater than or equal to " + SECONDS_MIN);
    }
    if (seconds > greatest) {
      throw violation(DURATION, text, "have value less than or equal to " + greatest);
    }
    return seconds;
  }

  private static Refused violation(String name, @Nullable String value, String rule) {
    return Refused.invalid(
        "1 validation error detected: Value %s at '%s' failed to satisfy constraint: Member must %s"
            .formatted(
                value == null ? "null" : "'" + value + "'",
                Character.toLowerCase(name.charAt(0)) + name.substring(1),
                rule));
  }
}
