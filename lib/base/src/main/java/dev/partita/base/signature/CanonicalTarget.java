package dev.partita.base.signature;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The path and the query of a request as they are signed. Each character stands for one byte. */
public final class CanonicalTarget {
  private CanonicalTarget() {}

  /** The path as it was sent, encoded once more. */
  public static String path(String path) {
    return path.equals("/") ? path : encode(path).replace("%2F", "/");
  }

  /** The parameters in canonical encoding; of a repeated name, the last value. */
  public static Map<String, String> parameters(String query) {
    Map<String, String> values = new HashMap<>();
    pairs(query).forEach(pair -> values.put(pair.getKey(), pair.getValue()));
    return values;
  }

  /** The query as it is signed: sorted, and encoded as RFC 3986 prescribes. */
  public static String query(String query) {
    return pairs(query)
        .sorted(
            Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry.comparingByValue()))
        .map(pair -> pair.getKey() + "=" + pair.getValue())
        .collect(Collectors.joining("&"));
  }

  private static Stream<Map.Entry<String, String>> pairs(String query) {
    return Arrays.stream(query.split("&", -1))
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("=", 2))
        .map(pair -> Map.entry(recode(pair[0]), pair.length == 1 ? "" : recode(pair[1])));
  }

  private static String recode(String text) {
    try {
      return encode(URLDecoder.decode(text, StandardCharsets.ISO_8859_1));
    } catch (IllegalArgumentException malformed) {
      return text;
    }
  }

  /** Percent-encodes all but unreserved characters. */
  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.ISO_8859_1)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }
}
