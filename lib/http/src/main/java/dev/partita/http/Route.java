package dev.partita.http;

import java.util.function.Predicate;

/**
 * A line of a {@link RouteTable}.
 *
 * @param matches whether a request is for {@code handler}; must not block
 */
public record Route(Predicate<HttpRequest> matches, RequestHandler handler) {

  /** The route for paths that begin with {@code prefix}. */
  public static Route path(String prefix, RequestHandler handler) {
    return new Route(request -> request.path().startsWith(prefix), handler);
  }

  /** The route for an AWS service whose X-Amz-Target headers begin with {@code prefix}. */
  public static Route target(String prefix, RequestHandler handler) {
    return new Route(
        request -> {
          String target = request.header(HttpRequest.TARGET);
          return target != null && target.startsWith(prefix);
        },
        handler);
  }
}
