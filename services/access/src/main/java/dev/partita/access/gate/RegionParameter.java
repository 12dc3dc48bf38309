package dev.partita.access.gate;

import dev.partita.http.HttpRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The query parameter {@code region}, which overrides the signature's region on the admin API and
 * the start page. Authorization and routing both read it here, so they agree.
 *
 * <p>A signature covers neither the order of parameters nor their percent-encoding, so neither
 * affects the result.
 */
public final class RegionParameter {
  private RegionParameter() {}

  /**
   * The region that {@code request} names; null if it names none or is for an AWS API. Different
   * values are joined by commas, which is the name of no region.
   */
  public static @Nullable String of(HttpRequest request) {
    String query = request.query();
    if (query == null
        || !(request.path().startsWith(Entrance.ADMIN_PATH) || isForStartPage(request))) {
      return null;
    }
    List<String> values =
        Arrays.stream(query.split("&", -1))
            .filter(RegionParameter::matches)
            .map(pair -> decode(pair.substring(pair.indexOf('=') + 1)))
            .distinct()
            .sorted()
            .toList();
    return values.isEmpty() ? null : String.join(",", values);
  }

  /** Whether a {@code name=value} pair of a query is this parameter. */
  public static boolean matches(String pair) {
    int equals = pair.indexOf('=');
    return equals >= 0 && decode(pair.substring(0, equals)).equals("region");
  }

  private static boolean isForStartPage(HttpRequest request) {
    return request.method().equals("GET")
        && request.path().equals("/")
        && request.header(HttpRequest.TARGET) == null;
  }

  /** Malformed text stays as it is. It contains a percent sign, so it names no region. */
  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return text;
    }
  }
}
