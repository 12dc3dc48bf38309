package dev.partita.access.gate;

import dev.partita.access.audit.AuditLog;
import dev.partita.access.audit.AuditRecord;
import dev.partita.access.authorization.Enforcement;
import dev.partita.access.authorization.JobContext;
import dev.partita.access.authorization.Requester;
import dev.partita.access.authorization.Verdict;
import dev.partita.access.identity.AuthMode;
import dev.partita.access.identity.Role;
import dev.partita.access.identity.User;
import dev.partita.access.signature.AuthenticationException;
import dev.partita.base.Clock;
import dev.partita.base.arn.Arn;
import dev.partita.http.HttpRequest;
import dev.partita.iam.SelectionBudget;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.Caller;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.RequestContext;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Applies the mode to every decision of every entrance, and counts, logs and audits it. */
public final class Enforcer implements Enforcement {
  /** Shorter than a secret, so that one that a client sends as its key id is never logged. */
  private static final Pattern LOGGED_KEY_ID = Pattern.compile("[\\w-]{1,32}");

  private final SelectionBudget selections =
      new SelectionBudget(Runtime.getRuntime().maxMemory() / 64);
  private final AccessState state;
  private final Authenticator authenticator;
  private final String account;
  private final @Nullable AuditLog audit;
  private final RefusalLog log;
  private final LongAdder refused = new LongAdder();
  private final LongAdder wouldRefuse = new LongAdder();

  /** Creates the enforcer of a node. {@code audit} is null if there is no audit log. */
  public Enforcer(
      AccessState state,
      Authenticator authenticator,
      String account,
      Clock clock,
      @Nullable AuditLog audit) {
    this.state = state;
    this.authenticator = authenticator;
    this.account = account;
    this.audit = audit;
    this.log = new RefusalLog(clock);
  }

  @Override
  public SelectionBudget selections() {
    return selections;
  }

  @Override
  public @Nullable Requester requester(RequestContext context) {
    AuthMode mode = state.mode();
    if (context instanceof VerifiedContext verified) {
      return mode == AuthMode.OPEN ? null : verified.requester();
    }
    if ((mode == AuthMode.OPEN && state.isKnown()) || context.caller() instanceof Caller.Service) {
      return null;
    }
    if (!state.isKnown()) {
      throw new ApiException(new ApiError(ErrorType.SERVICE_UNAVAILABLE, Gate.STALE));
    }
    String why = "Request is missing Authentication Token";
    try {
      if (context instanceof RequestContext.Verified forwarded) {
        return authenticator.forwarded(forwarded.verifiedCaller());
      }
      if (context instanceof JobContext job) {
        return authenticator.ofJob(job.verifiedCaller());
      }
    } catch (AuthenticationException revoked) {
      why = String.valueOf(revoked.getMessage());
    }
    if (mode == AuthMode.REQUIRED) {
      refused.increment();
      throw new ApiException(new ApiError(ErrorType.ACCESS_DENIED, why));
    }
    return null;
  }

  @Override
  public boolean enforce(RequestContext context, Verdict verdict) {
    if (verdict.allowed() && context instanceof JobContext) {
      return true; // A job asks every second; the audit log has the request that started it.
    }
    boolean goesOn = verdict.allowed() || state.mode() != AuthMode.REQUIRED;
    record(
        context,
        verdict.requester(),
        verdict.action(),
        verdict.resource(),
        verdict.allowed() ? null : verdict.message(),
        goesOn);
    return goesOn;
  }

  /**
   * Records a decision about a verified caller.
   *
   * @param denial the message of the denial; null if the request is allowed
   * @param goesOn whether the request is served
   */
  public void record(
      RequestContext context,
      Requester requester,
      String action,
      String resource,
      @Nullable String denial,
      boolean goesOn) {
    AuditRecord.Decision decision =
        denial == null ? AuditRecord.Decision.ALLOWED : count(goesOn, denial);
    if (audit != null) {
      audit.record(
          new AuditRecord(
              requester.principal().arn(),
              context.caller() instanceof Caller.AccessKey(String id) ? id : null,
              action,
              List.of(resource),
              requester.sourceIp(),
              requester.secure(),
              decision,
              denial == null ? null : "AccessDeniedException",
              context.requestId()));
    }
  }

  /**
   * Records a failed authentication.
   *
   * @param accessKeyId as the client gave it
   * @return whether the request is served all the same
   */
  public boolean failed(
      AuthenticationException failure,
      @Nullable String accessKeyId,
      String action,
      String sourceIp,
      boolean secure,
      @Nullable String requestId) {
    boolean goesOn = state.mode() != AuthMode.REQUIRED;
    String id =
        accessKeyId != null && LOGGED_KEY_ID.matcher(accessKeyId).matches() ? accessKeyId : null;
    String who = id == null ? "" : " with key " + id;
    AuditRecord.Decision decision =
        count(goesOn, action + " from " + sourceIp + who + ": " + failure.summary());
    if (audit != null) {
      audit.record(
          new AuditRecord(
              null, id, action, List.of(), sourceIp, secure, decision, failure.name(), requestId));
    }
    return goesOn;
  }

  /** Records that a bearer token has read the metrics. */
  void scraped(String tokenName, String action, HttpRequest request) {
    if (audit != null) {
      audit.record(
          new AuditRecord(
              "metrics-token/" + tokenName,
              null,
              action,
              List.of("*"),
              request.remoteAddress(),
              request.isSecure(),
              AuditRecord.Decision.ALLOWED,
              null,
              request.requestId()));
    }
  }

  /** Records what an identity command of the admin API has changed. */
  public void applied(HttpRequest request, List<String> changed) {
    if (audit != null && !changed.isEmpty()) {
      VerifiedContext caller = request.verification() instanceof VerifiedContext by ? by : null;
      audit.record(
          new AuditRecord(
              caller == null ? null : caller.principal().arn(),
              caller == null ? null : caller.session().accessKeyId(),
              Entrance.ADMIN.action(request),
              changed,
              Authenticator.withoutZone(request.remoteAddress()),
              request.isSecure(),
              AuditRecord.Decision.APPLIED,
              null,
              request.requestId()));
    }
  }

  private AuditRecord.Decision count(boolean goesOn, String line) {
    if (!goesOn) {
      refused.increment();
      return AuditRecord.Decision.DENIED;
    }
    wouldRefuse.increment();
    log.log(line);
    return AuditRecord.Decision.WOULD_DENY;
  }

  @Override
  public boolean principalExists(String arn) {
    if (state.mode() == AuthMode.OPEN) {
      return true;
    }
    Arn parsed = Arn.parse(arn);
    if (parsed == null || !parsed.equals(new Arn("aws", "iam", "", account, parsed.resource()))) {
      return false;
    }
    // Policies match names exactly, so another spelling would never apply.
    String name = parsed.resourceId();
    User user = state.identities().user(name);
    Role role = state.identities().role(name);
    return switch (parsed.resourceType()) {
      case "root" -> parsed.resource().equals("root");
      case "user" -> user != null && !user.isAdministrator() && user.profile().name().equals(name);
      case "role" -> role != null && role.profile().name().equals(name);
      default -> false;
    };
  }

  /** How many requests this node has refused. */
  public long refused() {
    return refused.sum();
  }

  /** How many requests this node has served that mode {@code required} would refuse. */
  public long wouldRefuse() {
    return wouldRefuse.sum();
  }

  /** The mode and the counters in the text format of Prometheus. */
  String metrics() {
    return """
    # HELP partita_auth_mode The mode of access control.
    # TYPE partita_auth_mode gauge
    partita_auth_mode{mode="%s"} 1
    # HELP partita_auth_refused_total Requests refused by access control.
    # TYPE partita_auth_refused_total counter
    partita_auth_refused_total %s
    # HELP partita_auth_would_refuse_total Requests served only because the mode is warn.
    # TYPE partita_auth_would_refuse_total counter
    partita_auth_would_refuse_total %s
    """
        .formatted(state.mode().text(), refused(), wouldRefuse());
  }
}
