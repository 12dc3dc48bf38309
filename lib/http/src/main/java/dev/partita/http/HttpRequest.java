package dev.partita.http;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A complete request. The receiver owns the body. */
public final class HttpRequest {
  /** The header that names the service and operation of an AWS request. */
  public static final AsciiString TARGET = AsciiString.cached("x-amz-target");

  private final String method;
  private final String target;
  private final HttpHeaders headers;
  private final byte[] body;
  private final String remoteAddress;
  private final RequestId id;
  private final boolean secure;
  private final byte @Nullable [] sentBodyHash;
  private @Nullable Object verification;

  HttpRequest(
      String method,
      String target,
      HttpHeaders headers,
      byte[] body,
      String remoteAddress,
      RequestId id) {
    this(method, target, headers, body, remoteAddress, id, /* secure= */ false, null);
  }

  HttpRequest(
      String method,
      String target,
      HttpHeaders headers,
      byte[] body,
      String remoteAddress,
      RequestId id,
      boolean secure,
      byte @Nullable [] sentBodyHash) {
    this.secure = secure;
    this.sentBodyHash = sentBodyHash;
    this.method = method;
    this.target = originForm(target);
    this.headers = headers;
    this.body = body;
    this.remoteAddress = remoteAddress;
    this.id = id;
  }

  /**
   * A request without a socket, for callers that skip the network.
   *
   * @param target path and query, as on the request line
   * @param requestId the result of {@link #requestId()}
   */
  public static HttpRequest of(
      String method,
      String target,
      Map<String, String> headers,
      byte[] body,
      String remoteAddress,
      String requestId) {
    DefaultHttpHeaders copy = new DefaultHttpHeaders();
    headers.forEach(copy::add);
    return new HttpRequest(method, target, copy, body, remoteAddress, RequestId.ofText(requestId));
  }

  /** The method exactly as sent: {@code GET}, {@code POST} ... */
  public String method() {
    return method;
  }

  /** The path, percent-encoded and without the query; at least {@code /}. */
  public String path() {
    int mark = target.indexOf('?');
    return mark < 0 ? target : target.substring(0, mark);
  }

  /** The part of the request target after the first {@code ?}, percent-encoded, or null. */
  public @Nullable String query() {
    int mark = target.indexOf('?');
    return mark < 0 ? null : target.substring(mark + 1);
  }

  /**
   * The first value of a header, or null. Names are compared without regard to case. Constants of
   * {@code io.netty.util.AsciiString} are the fastest argument.
   */
  public @Nullable String header(CharSequence name) {
    return headers.get(name);
  }

  /** The value of a header that was sent exactly once; otherwise null. */
  public @Nullable String onlyHeader(CharSequence name) {
    Iterator<? extends CharSequence> values = headers.valueCharSequenceIterator(name);
    CharSequence value = values.hasNext() ? values.next() : null;
    return value == null || values.hasNext() ? null : value.toString();
  }

  /** All values of a header in the order sent; may be empty. */
  public List<String> headerValues(CharSequence name) {
    return headers.getAll(name);
  }

  /** All headers in the order sent, names in the case sent. */
  public List<Map.Entry<String, String>> headers() {
    return headers.entries();
  }

  /** Whether a browser sent this for a web page of another server. */
  public boolean isFromPage() {
    return headers.contains(HttpHeaderNames.ORIGIN) || CrossOrigin.isFromOtherSite(headers);
  }

  /** The complete, decompressed body; may be empty. */
  public byte[] body() {
    return body;
  }

  /**
   * The SHA-256 of a compressed body as it was sent; null if {@link #body()} was sent as it is.
   * Empty if the handler does not need it ({@code RequestHandler.needsSentBodyHash}).
   */
  public byte @Nullable [] sentBodyHash() {
    return sentBodyHash;
  }

  /** Whether the request arrived over TLS. */
  public boolean isSecure() {
    return secure;
  }

  /** What access control has established about the sender; null if nothing. */
  public @Nullable Object verification() {
    return verification;
  }

  /** Sets {@link #verification()}. Call it before the request is passed to the next handler. */
  public void verified(Object result) {
    verification = result;
  }

  /** The client's address as text, without the port. */
  public String remoteAddress() {
    return remoteAddress;
  }

  /** The id that the response will contain: 52 upper-case letters and digits. */
  public String requestId() {
    return id.text();
  }

  /** Supplies {@link #requestId()} on demand, without retaining the request. */
  public Supplier<String> lazyRequestId() {
    return id;
  }

  /**
   * Converts the target to origin form: a proxy's {@code http://host/path} becomes {@code /path}.
   */
  static String originForm(String target) {
    if (target.startsWith("/")) {
      return target;
    }
    int scheme = target.indexOf("://");
    if (scheme < 0) {
      return target.isEmpty() ? "/" : target;
    }
    int end = scheme + 3;
    while (end < target.length() && target.charAt(end) != '/' && target.charAt(end) != '?') {
      end++;
    }
    String rest = target.substring(end);
    return rest.startsWith("/") ? rest : "/" + rest;
  }

  /** An unverified copy with another query; empty for none. */
  public HttpRequest withQuery(String query) {
    return withTarget(query.isEmpty() ? path() : path() + "?" + query);
  }

  /** An unverified copy with another path and query. */
  public HttpRequest withTarget(String replaced) {
    return new HttpRequest(
        method, replaced, headers, body, remoteAddress, id, secure, sentBodyHash);
  }
}
