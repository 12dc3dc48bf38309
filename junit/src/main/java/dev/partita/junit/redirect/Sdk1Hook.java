package dev.partita.junit.redirect;

import com.amazonaws.Request;
import com.amazonaws.auth.AWSCredentials;
import com.amazonaws.handlers.HandlerBeforeAttemptContext;
import com.amazonaws.handlers.HandlerContextKey;
import com.amazonaws.handlers.RequestHandler2;
import dev.partita.junit.redirect.Redirection.Route;
import java.net.URI;

/**
 * The hook in the AWS SDK for Java 1. That SDK resolves the client's credentials before a hook can
 * see the endpoint, so they are kept.
 */
public final class Sdk1Hook extends RequestHandler2 {
  private static final HandlerContextKey<Route> ROUTE = new HandlerContextKey<>("PartitaRoute");

  private final Redirection redirection = new Redirection();

  /** Called by the SDK. */
  public Sdk1Hook() {}

  @Override
  public void beforeRequest(Request<?> request) {
    String operation = request.getHeaders().getOrDefault("X-Amz-Target", "");
    if (!operation.startsWith("DynamoDB")) {
      return;
    }
    if (Redirection.isOff()) {
      Redirection.checkNotForAws(request.getEndpoint());
      return;
    }
    Route route = redirection.route(request.getEndpoint());
    if (route == Route.DIRECT) {
      return;
    }
    request.addHandlerContext(ROUTE, route);
    Redirection.count(operation.substring(operation.indexOf('.') + 1));
    AWSCredentials credentials = request.getHandlerContext(HandlerContextKey.AWS_CREDENTIALS);
    String key = credentials == null ? null : credentials.getAWSAccessKeyId();
    if (route == Route.WORKER || !Redirection.selectsAccount(key)) {
      URI worker = Redirection.endpoint();
      request.setEndpoint(URI.create(worker.getScheme() + "://" + worker.getAuthority()));
      request.setResourcePath(worker.getPath());
    }
  }

  @Override
  public void beforeAttempt(HandlerBeforeAttemptContext context) {
    Request<?> request = context.getRequest();
    if (request.getHandlerContext(ROUTE) != null) {
      Redirection.check(request.getEndpoint().getHost(), request.getEndpoint().getPort());
    }
  }
}
