package dev.partita.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which web pages may call the server, and allows their browsers to show them the response
 * (cross-origin resource sharing). A browser lets every page send requests to the machine that it
 * runs on. Without this check, any site that a developer visits could read and write all data.
 *
 * <ul>
 *   <li>A page is allowed if its origin is on this machine or was configured. Programs other than
 *       browsers send neither Origin nor Sec-Fetch-Site and are always allowed.
 *   <li>If the server can be reached only from this machine, the Host header must be an address, a
 *       name that cannot be registered, or one that was configured. Otherwise a page could make its
 *       own name point to this machine (DNS rebinding) and look like a local page. With TLS, the
 *       browser checks the name against the certificate instead.
 * </ul>
 */
final class CrossOrigin {
  /** Allows every origin. */
  static final String EVERY_ORIGIN = "*";

  private static final AsciiString SEC_FETCH_SITE = AsciiString.cached("sec-fetch-site");
  private static final AsciiString SEC_FETCH_DEST = AsciiString.cached("sec-fetch-dest");
  private static final String EXPOSED =
      "x-amzn-RequestId,x-amzn-ErrorType,x-amzn-ErrorMessage,Date";
  private static final String MAX_AGE_SECONDS = "172800";

  private final ErrorPages errorPages;
  private final Set<String> origins = new HashSet<>();
  private final boolean everyOrigin;
  private final Set<String> hosts = new HashSet<>();
  private final boolean everyHost;

  /**
   * The last Host header that passed; nearly always the next one is the same. All event loops write
   * to it without synchronization: any value they read is a valid one.
   */
  private String passedHost = "";

  CrossOrigin(HttpServerConfiguration configuration, ErrorPages errorPages) {
    this.errorPages = errorPages;
    for (String origin : configuration.allowedOrigins()) {
      origins.add(canonical(origin));
      hosts.add(hostOf(origin).text());
    }
    hosts.add(configuration.host().toLowerCase(Locale.ROOT));
    this.everyOrigin = origins.contains(EVERY_ORIGIN);
    this.everyHost = everyOrigin || !isLoopback(configuration.host());
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException cannotListen) {
      return true;
    }
  }

  /** The error response to a request that must not be served; null if it may be served. */
  @Nullable HttpResponse refusal(Exchange exchange) {
    HttpHeaders headers = exchange.headers();
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (origin != null) {
      if (!allows(origin)) {
        if (!isOwnPage(exchange, origin)) {
          return errorPages.foreignPage(origin);
        }
      } else if (!exchange.isPrivate() && HttpResponse.isPrintable(origin)) {
        exchange.allow(origin);
      }
    } else if (!everyOrigin && isFromOtherSite(headers) && !isVisit(exchange)) {
      return errorPages.foreignPage("");
    }
    String host = headers.get(HttpHeaderNames.HOST);
    if (everyHost || host == null || host.equals(passedHost) || isSecure(exchange)) {
      return null;
    }
    if (!answersTo(HostName.of(host))) {
      return errorPages.foreignHost(host);
    }
    passedHost = host;
    return null;
  }

  /**
   * Whether a page of this server sent the request. A name proves that only with TLS, where the
   * certificate rules out DNS rebinding.
   */
  private static boolean isOwnPage(Exchange exchange, String origin) {
    String host = exchange.headers().get(HttpHeaderNames.HOST);
    boolean secure = isSecure(exchange);
    return host != null
        && canonical(origin).equals(canonical((secure ? "https://" : "http://") + host))
        && (secure || HostName.of(host).isAddress());
  }

  private static boolean isSecure(Exchange exchange) {
    return exchange.connection().loop().isSecure();
  }

  /** Browsers send this header even where they send no Origin, such as in requests for images. */
  static boolean isFromOtherSite(HttpHeaders headers) {
    String site = headers.get(SEC_FETCH_SITE);
    return site != null && !site.equals("none") && !site.equals("same-origin");
  }

  /**
   * Whether the user followed a link from another site. That site cannot see the response, and such
   * a request changes nothing.
   */
  private static boolean isVisit(Exchange exchange) {
    return exchange.isGet()
        && !exchange.isPrivate()
        && "document".equals(exchange.headers().get(SEC_FETCH_DEST));
  }

  private boolean allows(String origin) {
    if (everyOrigin) {
      return true;
    }
    String canonical = canonical(origin);
    return origins.contains(canonical)
        || ((canonical.startsWith("http://") || canonical.startsWith("https://"))
            && hostOf(canonical).isLoopback());
  }

  private boolean answersTo(HostName host) {
    return host.isAddress()
        || host.isLoopback()
        || host.isUnregistrable()
        || hosts.contains(host.text());
  }

  /** The origin as browsers write it: in lower case, without the scheme's default port. */
  private static String canonical(String origin) {
    String lower = origin.toLowerCase(Locale.ROOT);
    for (String[] implied : new String[][] {{"http://", ":80"}, {"https://", ":443"}}) {
      if (lower.startsWith(implied[0]) && lower.endsWith(implied[1])) {
        return lower.substring(0, lower.length() - implied[1].length());
      }
    }
    return lower;
  }

  private static HostName hostOf(String origin) {
    int scheme = origin.indexOf("://");
    return HostName.of(scheme < 0 ? "" : origin.substring(scheme + 3));
  }

  /**
   * Appends the headers for cross-origin access, if the response to {@code exchange} needs them.
   */
  static void appendHeaders(ResponseEncoder encoder, Exchange exchange) {
    String origin = exchange.allowedOrigin();
    if (origin == null) {
      return;
    }
    encoder.appendHeader("Access-Control-Allow-Origin", origin);
    encoder.appendHeader("Vary", "Origin");
    encoder.appendHeader("Access-Control-Expose-Headers", EXPOSED);
    if (exchange.isOptions()) {
      HttpHeaders headers = exchange.headers();
      encoder.appendHeader("Access-Control-Max-Age", MAX_AGE_SECONDS);
      echo(encoder, "Access-Control-Allow-Methods", headers, "Access-Control-Request-Method");
      echo(encoder, "Access-Control-Allow-Headers", headers, "Access-Control-Request-Headers");
    }
  }

  private static void echo(
      ResponseEncoder encoder, String name, HttpHeaders headers, String requested) {
    String value = headers.get(requested);
    if (value != null && HttpResponse.isPrintable(value)) {
      encoder.appendHeader(name, value);
    }
  }
}
