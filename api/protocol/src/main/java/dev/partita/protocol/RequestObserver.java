package dev.partita.protocol;

import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.RequestContext;
import org.jspecify.annotations.Nullable;

/** Sees the requests that a {@link JsonProtocol} handles, also those that it refuses. */
public interface RequestObserver {
  /** Receives the result of one request, and passes it on. */
  interface Observation extends ApiCallback {
    /** The request is well-formed and is about to be executed. */
    void bound(RequestContext context, ApiRequest request);
  }

  /** Begins to observe a request; null to leave it alone. Must not block. */
  @Nullable Observation begin(
      RequestContext context,
      WireRequest request,
      WireCallback.Source source,
      ApiCallback callback);
}
