package dev.partita.access.gate;

import dev.partita.http.HttpResponse;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** A body in AWS's query protocol. */
public final class Form {
  private Form() {}

  /** The parameters; empty if the form is malformed or repeats a name. */
  public static Map<String, String> parse(byte[] body) {
    return parse(body, _ -> true);
  }

  /** The same, with only the parameters that {@code isWanted} accepts. */
  static Map<String, String> parse(byte[] body, Predicate<String> isWanted) {
    Map<String, String> parameters = new HashMap<>();
    try {
      for (int start = 0; start < body.length; ) {
        int end = indexOf(body, '&', start, body.length);
        int equals = indexOf(body, '=', start, end);
        String name = decode(body, start, equals);
        if (equals == end
            || (isWanted.test(name)
                && parameters.put(name, decode(body, equals + 1, end)) != null)) {
          return Map.of();
        }
        start = end + 1;
      }
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
    return parameters;
  }

  private static int indexOf(byte[] body, char wanted, int start, int end) {
    int place = start;
    while (place < end && body[place] != wanted) {
      place++;
    }
    return place;
  }

  private static String decode(byte[] body, int start, int end) {
    return URLDecoder.decode(
        new String(body, start, end - start, StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** Escapes {@code text} for XML and replaces the characters that XML does not allow. */
  public static String xml(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replaceAll("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]", "?");
  }

  /** An error response of the query protocol. */
  public static HttpResponse error(int status, String code, String message, String requestId) {
    return HttpResponse.text(
        status,
        "text/xml",
        "<ErrorResponse><Error><Type>"
            + (status < 500 ? "Sender" : "Receiver")
            + "</Type><Code>"
            + code
            + "</Code><Message>"
            + xml(message)
            + "</Message></Error><RequestId>"
            + requestId
            + "</RequestId></ErrorResponse>");
  }
}
