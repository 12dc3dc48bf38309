package dev.partita.server.dax;

import dev.partita.dax.port.Backend;
import dev.partita.dax.port.Caller;
import dev.partita.model.api.Caller.AccessKey;
import dev.partita.model.api.Caller.Anonymous;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.WireCallback;
import dev.partita.protocol.WireHandler;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import dev.partita.protocol.WireResponseSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Sends cache misses and writes through the same entry as HTTP requests. */
final class NodeBackend implements Backend {
  /** Larger responses are not encoded on the thread that completes them, such as a writer's. */
  private static final long INLINE_BYTES_MAX = 32 << 10;

  private final WireHandler entry;
  private final @Nullable NodeBackend hits;
  private final long parsedBytesMax;
  private final AtomicLong parsedBytes = new AtomicLong();

  /** {@code parsedBytesMax} limits the memory of parsed requests beyond their bodies. */
  NodeBackend(WireHandler entry, long parsedBytesMax) {
    this(entry, parsedBytesMax, /* hits= */ null);
  }

  NodeBackend(WireHandler entry, long parsedBytesMax, @Nullable WireHandler hits) {
    this.hits = hits == null ? null : new NodeBackend(hits, parsedBytesMax);
    this.entry = entry;
    this.parsedBytesMax = parsedBytesMax;
  }

  @Override
  public CompletableFuture<Response> call(String operation, byte[] body, Caller caller) {
    Call call = new Call();
    entry.handle(
        context(caller),
        new WireRequest("DynamoDB_20120810." + operation, "application/x-amz-json-1.0", null, body),
        call);
    return call.response;
  }

  @Override
  public @Nullable Backend hits() {
    return hits;
  }

  private static RequestContext context(Caller caller) {
    if (caller.proof() instanceof RequestContext verified) {
      return verified;
    }
    if (caller.equals(Caller.CACHE)) {
      return RequestContext.SERVICE;
    }
    return caller.equals(Caller.ANONYMOUS)
        ? new RequestContext.Parsed(new Anonymous(), null, null, null)
        : new RequestContext.Parsed(
            new AccessKey(caller.accessKeyId()), caller.region(), null, null);
  }

  private final class Call implements WireCallback {
    private final CompletableFuture<Response> response = new CompletableFuture<>();
    private long charged;

    @Override
    public Source source() {
      return Source.DAX;
    }

    @Override
    public boolean charge(long bytes) {
      if (parsedBytes.addAndGet(bytes) > parsedBytesMax) {
        parsedBytes.addAndGet(-bytes);
        return false;
      }
      charged += bytes;
      return true;
    }

    @Override
    public void respond(WireResponseSource source) {
      parsedBytes.addAndGet(-charged);
      if (source.retainedBytes() <= INLINE_BYTES_MAX) {
        complete(source);
      } else {
        Thread.startVirtualThread(() -> complete(source));
      }
    }

    private void complete(WireResponseSource source) {
      WireResponse encoded = source.encode();
      response.complete(new Response(encoded.status(), encoded.body()));
    }
  }
}
