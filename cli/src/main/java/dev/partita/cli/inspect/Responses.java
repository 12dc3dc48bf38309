package dev.partita.cli.inspect;

import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.inspect.traffic.Shape;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Reads the responses of the inspector. */
final class Responses {
  private Responses() {}

  static JsonTree parse(String response) throws IOException {
    return JsonTree.parse(response.getBytes(StandardCharsets.UTF_8));
  }

  /** A text member, made safe for a terminal. */
  static String text(JsonTree object, String name) {
    return Printable.line(object.get(name).text());
  }

  static String number(JsonTree object, String name, int decimals) {
    return String.format(Locale.ROOT, "%,." + decimals + "f", object.get(name).number());
  }

  static long count(JsonTree object, String name) {
    return object.get(name).number().longValue();
  }

  /** The table, or table and index. */
  static String resource(JsonTree request) {
    String index = text(request, "IndexName");
    return text(request, "TableName") + (index.isEmpty() ? "" : "." + index);
  }

  /** A pattern as in the subject of a finding. Not safe for a terminal. */
  static String subject(JsonTree pattern) {
    return new Shape(
            pattern.get("Operation").text(),
            pattern.get("TableName").text(),
            pattern.get("IndexName").text(),
            pattern.get("Pattern").text())
        .toString();
  }

  /** Says which nodes did not answer; empty if all did. */
  static String silence(JsonTree response) {
    List<String> nodes =
        response.get("SilentNodes").elements().stream().map(JsonTree::text).toList();
    return nodes.isEmpty()
        ? ""
        : Printable.line(
            "no response from "
                + String.join(", ", nodes)
                + ": down, or started without --inspect");
  }
}
