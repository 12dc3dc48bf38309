package dev.partita.monitoring.wire;

import dev.partita.http.HttpResponse;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The query protocol: a form, in which names have dots, and an answer in XML. */
final class QueryProtocol implements WireProtocol {
  /** As Amazon CloudWatch speaks it. */
  static final WireProtocol METRICS =
      new QueryProtocol("http://monitoring.amazonaws.com/doc/2010-08-01/");

  /** As the Security Token Service speaks it. */
  static final WireProtocol TOKENS = new QueryProtocol("https://sts.amazonaws.com/doc/2011-06-15/");

  private static final String MEMBER = "member";
  private static final int OK = 200;
  private static final int DEPTH_MAX = 20;

  private final String namespace;

  private QueryProtocol(String namespace) {
    this.namespace = namespace;
  }

  @Override
  public Map<String, Object> read(byte[] body) throws IOException {
    Map<String, Object> root = new TreeMap<>();
    String form = new String(body, StandardCharsets.UTF_8);
    for (String pair : form.isBlank() ? new String[0] : form.split("&", -1)) {
      int equals = pair.indexOf('=');
      if (equals < 0) {
        throw new IOException("no form");
      }
      try {
        String name = URLDecoder.decode(pair.substring(0, equals), StandardCharsets.UTF_8);
        String value = URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8);
        put(root, List.of(name.split("\\.", DEPTH_MAX)), value);
      } catch (IllegalArgumentException malformed) {
        throw new IOException("no form", malformed);
      }
    }
    return members(root);
  }

  @SuppressWarnings("unchecked") // only made here
  private static void put(Map<String, Object> parent, List<String> path, String value)
      throws IOException {
    if (path.size() == 1) {
      parent.put(path.getFirst(), value);
    } else if (parent.computeIfAbsent(path.getFirst(), _ -> new TreeMap<>())
        instanceof Map<?, ?> child) {
      put((Map<String, Object>) child, path.subList(1, path.size()), value);
    } else {
      throw new IOException("a parameter is a text and a structure");
    }
  }

  private static Map<String, Object> members(Map<?, ?> parent) throws IOException {
    Map<String, Object> members = new LinkedHashMap<>();
    for (Map.Entry<?, ?> member : parent.entrySet()) {
      members.put(member.getKey().toString(), value(member.getValue()));
    }
    return members;
  }

  private static Object value(Object value) throws IOException {
    if (!(value instanceof Map<?, ?> structure)) {
      return value;
    }
    if (!(structure.get(MEMBER) instanceof Map<?, ?> numbered)) {
      return members(structure);
    }
    Map<Integer, Object> elements = new TreeMap<>();
    for (Map.Entry<?, ?> element : numbered.entrySet()) {
      try {
        elements.put(Integer.valueOf(element.getKey().toString()), value(element.getValue()));
      } catch (NumberFormatException malformed) {
        throw new IOException("a place in a list is no number", malformed);
      }
    }
    return new ArrayList<>(elements.values());
  }

  @Override
  public HttpResponse answer(String operation, Map<String, ?> members, String requestId) {
    StringBuilder xml = new StringBuilder();
    xml.append("<%sResponse xmlns=\"%s\">".formatted(operation, namespace));
    write(xml, operation + "Result", members);
    xml.append("<ResponseMetadata>");
    write(xml, "RequestId", requestId);
    xml.append("</ResponseMetadata></").append(operation).append("Response>");
    return HttpResponse.text(OK, "text/xml", xml.toString());
  }

  @Override
  public HttpResponse error(ServiceException error, String requestId) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("Type", error.kind().status() < 500 ? "Sender" : "Receiver");
    fields.put("Code", error.kind().code());
    fields.put("Message", String.valueOf(error.getMessage()));
    StringBuilder xml = new StringBuilder("<ErrorResponse xmlns=\"" + namespace + "\">");
    write(xml, "Error", fields);
    write(xml, "RequestId", requestId);
    return HttpResponse.text(
        error.kind().status(), "text/xml", xml.append("</ErrorResponse>").toString());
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
      case MapValue map ->
          map.entries()
              .forEach((key, content) -> write(xml, "entry", Map.of("key", key, "value", content)));
      case Iterable<?> elements -> elements.forEach(element -> write(xml, MEMBER, element));
      case Object text ->
          xml.append(
              text.toString()
                  .replace("&", "&amp;")
                  .replace("<", "&lt;")
                  .replace(">", "&gt;")
                  .replace("\"", "&quot;"));
    }
    xml.append("</").append(name).append('>');
  }
}
