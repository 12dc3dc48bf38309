package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/**
 * Who sent a request, and how, whatever the protocol. Immutable. An implementation may parse on
 * each call, so that requests whose context is never read do not pay for it.
 */
public interface RequestContext {
  /** The context of Partita's own requests. */
  RequestContext SERVICE = new Parsed(new Caller.Service(), null, null, null);

  /** The principal. */
  Caller caller();

  /** The region for which the caller signed; null without credentials. */
  @Nullable String region();

  /** The id in the response; null if the protocol has none. */
  @Nullable String requestId();

  /** The HTTP host, with its port if any, that the client called; null if it is unknown. */
  @Nullable String endpoint();

  /** The context of a request whose signature is verified. */
  interface Verified extends RequestContext {
    /** The caller and its origin, in a form that another node can resolve. It has no secret. */
    String verifiedCaller();
  }

  /** The context of a verified request that another node forwarded. */
  record Forwarded(Caller caller, @Nullable String region, String verifiedCaller)
      implements Verified {
    @Override
    public @Nullable String requestId() {
      return null;
    }

    @Override
    public @Nullable String endpoint() {
      return null;
    }
  }

  /** A context whose parts are known. */
  record Parsed(
      Caller caller, @Nullable String region, @Nullable String requestId, @Nullable String endpoint)
      implements RequestContext {}
}
