package dev.partita.http;

import dev.partita.base.ServerFault;
import dev.partita.base.memory.RenderingAllowance;
import dev.partita.base.thread.BulkThread;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its response. Only the event loop uses it, except for the methods of {@link
 * Responder}, {@link #reserveResponse}, {@link #prepareEarly} and {@link #prepare}.
 */
final class Exchange implements Responder {
  private static final Logger LOGGER = LoggerFactory.getLogger(Exchange.class);
  private static final long RESERVED_BYTES_MIN = 16 << 10;

  /** Rendering less costs the event loop little. */
  private static final long EARLY_BYTES_MIN = 2 << 10;

  /** Enough for a page of small items. Larger responses take turns by connection. */
  private static final long EARLY_BYTES_MAX = 4 << 20;

  /** The number of threads limits the memory for rendering responses up to this size. */
  private static final long UNCHARGED_RENDERING_BYTES_MAX = 2 << 20;

  /** Replaces the source of a response after rendering, because the source may be large. */
  private static final ResponseSource RENDERED = HttpResponse.empty(204);

  private static final VarHandle SOURCE;

  static {
    try {
      SOURCE = MethodHandles.lookup().findVarHandle(Exchange.class, "source", ResponseSource.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final Connection connection;
  private final RequestId id;
  private final HttpMethod method;
  private final String target;
  private final HttpHeaders headers;
  private final boolean http10;
  private boolean keepAlive;
  private boolean continueExpected;
  private byte @Nullable [] compressedBodySha256;

  /** Set once by {@link #respond}. Later changes only release or replace the response. */
  private volatile @Nullable ResponseSource source;

  /** The web origin that may read the response; null for none. */
  private @Nullable String allowedOrigin;

  /** Whether the response has arrived; only then may {@link #source} be run. */
  private boolean answered;

  /** Whether the request was incomplete and gets no response. */
  private boolean abandoned;

  /** The response in its final form, if another thread prepared it. */
  private @Nullable PreparedResponse prepared;

  /** The result of {@link #prepareEarly} until the event loop has charged it. */
  private @Nullable PreparedResponse preparedEarly;

  /** Bytes charged to the budget for the request, or for its response once that has arrived. */
  private long charged;

  /** Bytes borrowed by the request's handler. They belong to no event loop's share. */
  private long lent;

  /** The thread that is rendering the response, which may borrow memory for that. */
  private @Nullable Thread renderer;

  /** Bytes charged to the budget for the head, until the response is sent. */
  long headBytes;

  /** Estimated memory that the response holds until it is rendered. */
  private long responseBytes;

  /** Whether the responding thread has already borrowed {@link #responseBytes}. */
  private boolean reserved;

  /** The next request of the same connection. */
  @Nullable Exchange next;

  /** The next exchange in the stack of responses from other threads. */
  @Nullable Exchange nextDelivered;

  Exchange(Connection connection, RequestId id, HttpRequest request) {
    this.connection = connection;
    this.id = id;
    this.method = request.method();
    this.target = request.uri();
    this.headers = request.headers();
    this.http10 = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
    this.keepAlive = HttpUtil.isKeepAlive(request);
    this.continueExpected =
        !http10
            && headers.containsValue(
                HttpHeaderNames.EXPECT, HttpHeaderValues.CONTINUE, /* ignoreCase= */ true);
  }

  /** For input that was not a request. The response ends the connection. */
  Exchange(Connection connection, RequestId id) {
    this.connection = connection;
    this.id = id;
    this.method = HttpMethod.GET;
    this.target = "/";
    this.headers = EmptyHttpHeaders.INSTANCE;
    this.http10 = false;
    this.keepAlive = false;
  }

  @Override
  public void respond(ResponseSource answer) {
    if (!respondOnce(answer)) {
      throw new IllegalStateException("Already answered: request=" + id.text());
    }
  }

  /** Like {@link #respond}, but returns false instead of throwing. */
  boolean respondOnce(ResponseSource answer) {
    if (!SOURCE.compareAndSet(this, null, answer)) {
      return false;
    }
    reclaim();
    responseBytes = answer.retainedBytes();
    connection.loop().deliver(this);
    return true;
  }

  private void reclaim() {
    if (lent > 0) {
      connection.loop().sharedBudget().reclaim(lent);
      lent = 0;
    }
  }

  @Override
  public void proceed(Runnable stage) {
    ConnectionLoop loop = connection.loop();
    if (loop.eventLoop().inEventLoop()) {
      loop.stages().proceed(() -> runGuarded(stage));
    } else {
      stage.run();
    }
  }

  private void runGuarded(Runnable stage) {
    try {
      stage.run();
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  /** Called when the handler has thrown. */
  void failed(Throwable failure) {
    LOGGER.error("A request failed unexpectedly", failure);
    respondOnce(internalError(ServerFault.of(failure)));
  }

  HttpResponse internalError(ServerFault fault) {
    return connection.loop().errorPages().internalError().because(fault);
  }

  /** Called for every response that is sent. */
  void logFault(HttpResponse response) {
    ServerFault fault = response.fault();
    if (fault != null) {
      FaultLog.write(id, target, headers, fault);
    }
  }

  @Override
  public Grant reserve(long bytes) {
    boolean isRendering = Thread.currentThread().equals(renderer);
    if (source != null && !isRendering) {
      return Grant.BUSY;
    }
    ByteBudget budget = connection.loop().sharedBudget();
    Grant grant =
        isRendering
            ? budget.lendForRendering(bytes, lent + responseBytes)
            : budget.lend(bytes, lent + charged + headBytes);
    lent += grant == Grant.GRANTED ? bytes : 0;
    return grant;
  }

  @Override
  public boolean isAbandoned() {
    return connection.isAbandoned();
  }

  /** Sets the response on the event loop itself. */
  void answerNow(ResponseSource answer) {
    source = answer;
    answered = true;
  }

  /**
   * Charges the memory of a large response on the responding thread, before the response waits for
   * the event loop: other threads may produce responses faster than the loop takes them. Large ones
   * leave room for small requests. The event loop charges small responses itself, without a shared
   * atomic operation.
   */
  void reserveResponse() {
    if (responseBytes < RESERVED_BYTES_MIN) {
      return;
    }
    ByteBudget budget = connection.loop().sharedBudget();
    reserved =
        source instanceof HttpResponse
            ? budget.borrowForReport(responseBytes)
            : budget.borrowForLargeBody(responseBytes);
    if (!reserved) {
      dropResponse();
    }
  }

  /**
   * Renders a page on the thread that has read it, if that is allowed. Otherwise its many small
   * objects would wait in a queue, and every collection meanwhile would have to copy them.
   */
  void prepareEarly() {
    if (BulkThread.isCurrent()
        && responseBytes >= EARLY_BYTES_MIN
        && responseBytes <= EARLY_BYTES_MAX
        && !isAbandoned()) {
      preparedEarly =
          isResponseLarge()
              ? connection.loop().largeBodies().tryOnCaller(() -> prepare(null))
              : LargeBodyThreads.resultOrNull(() -> prepare(null));
      if (preparedEarly != null) {
        source = RENDERED;
      }
    }
  }

  /** Replaces the response by an error, because there is no memory for it. */
  private void dropResponse() {
    source = refusal(responseBytes);
    responseBytes = 0;
  }

  private HttpResponse refusal(long bytes) {
    ConnectionLoop loop = connection.loop();
    return bytes > loop.sharedBudget().requestBytesMax()
        ? loop.errorPages().tooLargeForMemory()
        : loop.refusal();
  }

  /**
   * Called when the response has reached the event loop. The charge for the request is replaced by
   * the charge for the response; if there is no memory for it, an error is sent instead.
   */
  void arrived() {
    ByteBudget.Share budget = connection.loop().budget();
    budget.release(takeCharge());
    if (reserved) {
      budget.adopt(responseBytes);
    } else if (!budget.take(responseBytes)) {
      dropResponse();
    }
    charged = responseBytes;
    answered = true;
    if (preparedEarly != null) {
      prepared(preparedEarly);
      preparedEarly = null;
    }
  }

  /** Marks an incomplete request. When its turn comes, the connection is closed. */
  void abandon() {
    abandoned = true;
    answered = true;
  }

  boolean isCutShort() {
    return abandoned;
  }

  /** Treats the response as missing until {@link #prepared} is called. */
  void awaitPreparation() {
    answered = false;
  }

  /**
   * Sets the response in its final form. If it has grown, the difference is charged; if there is no
   * memory for that, an error is sent instead.
   */
  void prepared(PreparedResponse response) {
    long more = response.response().length() - charged;
    if (more <= 0) {
      prepared = response;
    } else if (connection.loop().budget().take(more)) {
      charged += more;
      prepared = response;
    } else {
      prepared = PreparedResponse.of(refusal(response.response().length()), null);
    }
    source = RENDERED;
    answered = true;
  }

  @Nullable PreparedResponse preparedResponse() {
    return prepared;
  }

  boolean isAnswered() {
    return answered;
  }

  /** Whether rendering the response may take long. */
  boolean isResponseLarge() {
    return responseBytes > HttpServerConfiguration.SMALL_BODY_BYTES_MAX;
  }

  /** Renders the response; if that fails, returns an error response. */
  HttpResponse produce() {
    ResponseSource answer = source;
    if (answer == null || RENDERED.equals(answer)) {
      throw new IllegalStateException("No response to render: request=" + id.text());
    }
    renderer = Thread.currentThread();
    try {
      return answer.produce();
    } catch (RuntimeException | Error e) {
      LOGGER.error("Failed to render a response", e);
      return internalError(ServerFault.of(e));
    } finally {
      renderer = null;
      reclaim();
    }
  }

  /**
   * Makes the final form of the response, with compression and checksum. May run on any thread,
   * while the event loop does not touch the response.
   *
   * @param produced the response if it is already rendered
   */
  PreparedResponse prepare(@Nullable HttpResponse produced) {
    if (produced != null) {
      return finish(produced);
    }
    return responseBytes <= UNCHARGED_RENDERING_BYTES_MAX
        ? finish(produce())
        : connection
            .loop()
            .sharedBudget()
            .render(RenderingAllowance.bytes(responseBytes), () -> finish(produce()));
  }

  private PreparedResponse finish(HttpResponse response) {
    return PreparedResponse.of(response, coding(response)).withChecksum();
  }

  /**
   * How to compress {@code response}; null if it is short or the client does not accept
   * compression.
   */
  @Nullable ContentCoding coding(HttpResponse response) {
    if (response.length() <= ContentCoding.THRESHOLD_BYTES
        || response.header("Content-Encoding") != null) {
      return null;
    }
    // If there are several such headers, DynamoDB reads only the first.
    String accepted = headers.get(HttpHeaderNames.ACCEPT_ENCODING);
    return accepted == null ? null : ContentCoding.negotiate(accepted);
  }

  Connection connection() {
    return connection;
  }

  RequestId id() {
    return id;
  }

  HttpHeaders headers() {
    return headers;
  }

  boolean isHttp10() {
    return http10;
  }

  boolean isHead() {
    return method.equals(HttpMethod.HEAD);
  }

  boolean isGet() {
    return method.equals(HttpMethod.GET);
  }

  boolean isOptions() {
    return method.equals(HttpMethod.OPTIONS);
  }

  /** Allows pages of {@code origin} to read the response. */
  void allow(String origin) {
    allowedOrigin = origin;
  }

  @Nullable String allowedOrigin() {
    return allowedOrigin;
  }

  /** Whether pages of other origins must not reach this path. */
  boolean isPrivate() {
    String prefix = connection.loop().configuration().privatePath();
    return !prefix.isEmpty() && dev.partita.http.HttpRequest.originForm(target).startsWith(prefix);
  }

  boolean isKeptAlive() {
    return keepAlive;
  }

  /** Ends the connection after this response. */
  void endKeepAlive() {
    keepAlive = false;
  }

  boolean isContinueExpected() {
    return continueExpected;
  }

  /** Called when "100 Continue" was sent or is no longer needed. */
  void continueSent() {
    continueExpected = false;
  }

  void charge(long bytes) {
    charged += bytes;
  }

  /** Sets the charge to zero and returns the old one. */
  long takeCharge() {
    long bytes = charged;
    charged = 0;
    return bytes;
  }

  /** Keeps the digest of a compressed body, which a signature covers as it was sent. */
  void compressedBodySha256(byte[] digest) {
    compressedBodySha256 = digest;
  }

  dev.partita.http.HttpRequest request(byte[] body) {
    return new dev.partita.http.HttpRequest(
        method.name(),
        target,
        headers,
        body,
        connection.remoteAddress(),
        id,
        connection.loop().isSecure(),
        compressedBodySha256);
  }
}
