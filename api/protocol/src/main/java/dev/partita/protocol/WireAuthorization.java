package dev.partita.protocol;

import dev.partita.model.api.Caller;
import dev.partita.model.api.RequestContext;
import org.jspecify.annotations.Nullable;

/** Converts between an Authorization header and the caller and region of a context. */
public final class WireAuthorization {
  /** Stands for the service principal, but only between nodes. */
  private static final String SERVICE = "internal";

  private WireAuthorization() {}

  /** The context of a client that sent {@code header}. Never the service principal. */
  public static RequestContext ofClient(@Nullable String header) {
    Credentials credentials = Credentials.parse(header);
    return credentials == null
        ? new RequestContext.Parsed(new Caller.Anonymous(), null, null, null)
        : new RequestContext.Parsed(
            new Caller.AccessKey(credentials.accessKey()), credentials.region(), null, null);
  }

  /** The context of a request that another node forwarded with {@link #forPeer}. */
  public static RequestContext ofPeer(@Nullable String header) {
    return SERVICE.equals(header) ? RequestContext.SERVICE : ofClient(header);
  }

  /** The header with which a request is forwarded: the principal, without a signature. */
  public static @Nullable String forPeer(RequestContext context) {
    return switch (context.caller()) {
      case Caller.Service _ -> SERVICE;
      case Caller.Anonymous _ -> null;
      case Caller.AccessKey(String id) ->
          "Credential=" + id + "/-/" + context.region() + "/dynamodb/aws4_request";
    };
  }
}
