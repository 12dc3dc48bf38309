package dev.partita.cli.inspect;

import dev.partita.cli.text.Printable;
import dev.partita.inspect.traffic.Shape;
import java.util.List;
import java.util.Locale;

/** Formats the responses of the inspector. */
final class Responses {
  private Responses() {}

  static String number(Number value, int decimals) {
    return String.format(Locale.ROOT, "%,." + decimals + "f", value.doubleValue());
  }

  /** The table, or table and index. */
  static String resource(Shape shape) {
    return Printable.line(shape.table() + (shape.index().isEmpty() ? "" : "." + shape.index()));
  }

  /** Says which nodes did not answer; empty if all did. */
  static String silence(List<String> nodes) {
    return nodes.isEmpty()
        ? ""
        : Printable.line(
            "no response from "
                + String.join(", ", nodes)
                + ": down, or started without --inspect");
  }
}
