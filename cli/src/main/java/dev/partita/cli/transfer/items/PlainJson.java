package dev.partita.cli.transfer.items;

import dev.partita.client.JsonTree;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts between plain JSON, {@code {"n": 1}}, and the API's, {@code {"n": {"N": "1"}}}. */
final class PlainJson {
  private PlainJson() {}

  /** Whether each value is an object with one member that is named after a type. */
  static boolean areTyped(Collection<JsonTree> values) {
    return values.stream()
        .map(value -> value.members().keySet())
        .allMatch(names -> names.size() == 1 && ValueType.isName(names.iterator().next()));
  }

  static Map<String, JsonTree> typedMembers(JsonTree object) {
    Map<String, JsonTree> typed = new LinkedHashMap<>();
    object.members().forEach((name, member) -> typed.put(name, typed(member)));
    return typed;
  }

  static JsonTree typed(JsonTree plain) {
    return switch (plain.value()) {
      case null -> value(ValueType.NULL, true);
      case Boolean truth -> value(ValueType.BOOL, truth);
      // Not toPlainString, which would expand an exponent of any size.
      case BigDecimal number -> value(ValueType.N, number.toString());
      case List<?> _ ->
          value(ValueType.L, plain.elements().stream().map(PlainJson::typed).toList());
      case Map<?, ?> _ -> value(ValueType.M, typedMembers(plain));
      default -> value(ValueType.S, plain.text());
    };
  }

  static JsonTree value(ValueType type, Object content) {
    return new JsonTree(Map.of(type.name(), content));
  }

  /** The type of a value that the server returned. */
  static ValueType typeOf(JsonTree typed) {
    return ValueType.valueOf(typed.members().keySet().iterator().next());
  }

  static JsonTree plainMembers(JsonTree item) {
    Map<String, JsonTree> plain = new LinkedHashMap<>();
    item.members().forEach((name, member) -> plain.put(name, plain(member)));
    return new JsonTree(plain);
  }

  /** Sets become arrays, and binary values stay in base64. */
  static JsonTree plain(JsonTree typed) {
    ValueType type = typeOf(typed);
    JsonTree content = typed.get(type.name());
    return switch (type) {
      case S, B, BOOL, SS, BS -> content;
      case NULL -> new JsonTree(null);
      case N -> number(content);
      case NS -> new JsonTree(content.elements().stream().map(PlainJson::number).toList());
      case L -> new JsonTree(content.elements().stream().map(PlainJson::plain).toList());
      case M -> plainMembers(content);
    };
  }

  private static JsonTree number(JsonTree text) {
    return new JsonTree(new BigDecimal(text.text()));
  }
}
