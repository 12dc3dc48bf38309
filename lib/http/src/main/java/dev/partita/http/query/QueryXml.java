package dev.partita.http.query;

import dev.partita.http.HttpResponse;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Writes the responses of one service. A {@link Map} is a structure, whose null members are
 * omitted; an {@link Iterable} is a list; anything else is written as its {@code toString()}.
 *
 * @param namespace the service's XML namespace; empty for none
 */
public record QueryXml(String namespace) {
  /** The responses of the Security Token Service. */
  public static final QueryXml STS = new QueryXml("https://sts.amazonaws.com/doc/2011-06-15/");

  private static final Pattern NOT_IN_XML =
      Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]");

  /** A map in the API model, which is written as entries and not as a structure. */
  public interface Entries {
    /** The entries, in the order in which they are written. */
    Map<String, ?> entries();
  }

  /** The response to a successful {@code action}, which must be a valid XML name. */
  public HttpResponse result(String action, Map<String, ?> members, String requestId) {
    StringBuilder xml = open(action + "Response");
    write(xml, action + "Result", members);
    write(xml, "ResponseMetadata", Map.of("RequestId", requestId));
    return HttpResponse.text(200, "text/xml", xml + "</" + action + "Response>");
  }

  /** An error response. */
  public HttpResponse error(int status, String code, String message, String requestId) {
    StringBuilder xml = open("ErrorResponse").append("<Error>");
    write(xml, "Type", status < 500 ? "Sender" : "Receiver");
    write(xml, "Code", code);
    write(xml, "Message", message);
    xml.append("</Error>");
    write(xml, "RequestId", requestId);
    return HttpResponse.text(status, "text/xml", xml + "</ErrorResponse>");
  }

  /** Escapes {@code text}, and replaces the characters that XML does not allow with {@code ?}. */
  public static String escape(String text) {
    return NOT_IN_XML
        .matcher(text)
        .replaceAll("?")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  private StringBuilder open(String root) {
    StringBuilder xml = new StringBuilder("<").append(root);
    if (!namespace.isEmpty()) {
      xml.append(" xmlns=\"").append(namespace).append('"');
    }
    return xml.append('>');
  }

  private static void write(StringBuilder xml, String name, Object value) {
    xml.append('<').append(name).append('>');
    switch (value) {
      case Map<?, ?> members ->
          members.forEach((member, content) -> {
            if (content != null) {
              write(xml, member.toString(), content);
            }
          });
      case Entries map ->
          map.entries()
              .forEach((key, content) -> {
                xml.append("<entry>");
                write(xml, "key", key);
                write(xml, "value", content);
                xml.append("</entry>");
              });
      case Iterable<?> elements -> elements.forEach(element -> write(xml, "member", element));
      case Object text -> xml.append(escape(text.toString()));
    }
    xml.append("</").append(name).append('>');
  }
}
