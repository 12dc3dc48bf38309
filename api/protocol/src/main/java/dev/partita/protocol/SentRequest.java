package dev.partita.protocol;

import dev.partita.model.api.Caller;
import dev.partita.model.api.RequestContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A context with what authorization needs and the typed request lacks. {@link JsonProtocol} creates
 * one for operations that bring their own requests, and for requests that name tables by ARN.
 *
 * @param context as it was given to the protocol
 * @param members null unless the operation brings its own requests
 * @param tableArns the ARNs that a request for items used instead of table names
 * @param hasPlainName whether that request also named a table without an ARN
 */
public record SentRequest(
    RequestContext context,
    @Nullable SentMembers members,
    List<String> tableArns,
    boolean hasPlainName)
    implements RequestContext {

  /** The context that was given to the protocol. */
  public static RequestContext unwrap(RequestContext context) {
    return context instanceof SentRequest sent ? sent.context : context;
  }

  @Override
  public Caller caller() {
    return context.caller();
  }

  @Override
  public @Nullable String region() {
    return context.region();
  }

  @Override
  public @Nullable String requestId() {
    return context.requestId();
  }

  @Override
  public @Nullable String endpoint() {
    return context.endpoint();
  }
}
