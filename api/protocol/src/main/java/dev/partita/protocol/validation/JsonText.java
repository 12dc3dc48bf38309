package dev.partita.protocol.validation;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.partita.base.Bytes;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.protocol.json.StructureValue;
import dev.partita.protocol.shape.StructureShape;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;

/**
 * Prints values as AWS does in a few messages: as JSON without spaces and without null members. At
 * most {@value #LENGTH_MAX} characters.
 */
final class JsonText {
  private static final int LENGTH_MAX = 65_536;

  private final StringBuilder text = new StringBuilder();

  private JsonText() {}

  /** Prints {@code value} in single quotes. */
  static String quoted(Object value) {
    JsonText printer = new JsonText();
    printer.print(value);
    printer.text.setLength(Math.min(printer.text.length(), LENGTH_MAX));
    return "'" + printer.text + "'";
  }

  private void print(Object value) {
    if (text.length() > LENGTH_MAX) {
      return;
    }
    switch (value) {
      case Map<?, ?> map -> {
        text.append('{');
        map.forEach((key, element) -> member(String.valueOf(key), element));
        text.append('}');
      }
      case StructureValue structure -> {
        text.append('{');
        for (StructureShape.Member member : structure.shape().members()) {
          Object content = structure.get(member.index());
          if (content != null) {
            member(member.name(), content);
          }
        }
        text.append('}');
      }
      case Collection<?> collection -> {
        text.append('[');
        for (Object element : collection) {
          separate('[');
          print(element);
        }
        text.append(']');
      }
      case AttributeValue attribute -> {
        text.append('{');
        member(attribute.type().name(), content(attribute));
        text.append('}');
      }
      case Bytes bytes -> string(Base64.getEncoder().encodeToString(bytes.array()));
      case DecimalNumber number -> string(number.toString());
      case String string -> string(string);
      case Object scalar -> text.append(scalar);
    }
  }

  private static Object content(AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue(String string) -> string;
      case AttributeValue.NumberValue(DecimalNumber number) -> number;
      case AttributeValue.BinaryValue(Bytes bytes) -> bytes;
      case AttributeValue.BooleanValue bool -> bool.value();
      case AttributeValue.NullValue _ -> true;
      case AttributeValue.ListValue list -> list.values();
      case AttributeValue.MapValue map -> map.values();
      case AttributeValue.StringSetValue set -> set.values();
      case AttributeValue.NumberSetValue set -> set.values();
      case AttributeValue.BinarySetValue set -> set.values();
    };
  }

  private void member(String name, Object value) {
    separate('{');
    string(name);
    text.append(':');
    print(value);
  }

  private void separate(char opening) {
    if (text.charAt(text.length() - 1) != opening) {
      text.append(',');
    }
  }

  private void string(String string) {
    text.append('"');
    JsonStringEncoder.getInstance().quoteAsString(string, text);
    text.append('"');
  }
}
