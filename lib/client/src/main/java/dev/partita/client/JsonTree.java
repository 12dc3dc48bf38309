package dev.partita.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value. A missing member or element is a tree without a value, so a whole path can be
 * followed without checks.
 *
 * @param value a map with string keys, a list, a boolean, a string, a BigDecimal or null
 */
public record JsonTree(@Nullable Object value) {
  private static final JsonFactory JSON = new JsonFactory();

  /** Unwraps a tree, so that trees can be members and elements of other trees. */
  public JsonTree {
    if (value instanceof JsonTree tree) {
      value = tree.value;
    }
  }

  /**
   * Parses one JSON value.
   *
   * @throws IOException if the text is not JSON
   */
  public static JsonTree parse(byte[] text) throws IOException {
    try (JsonParser parser = JSON.createParser(text)) {
      return new JsonTree(parser.nextToken() == null ? null : value(parser));
    }
  }

  /**
   * Parses a sequence of JSON values.
   *
   * @throws IOException if the text is not JSON
   */
  public static List<JsonTree> parseAll(byte[] text) throws IOException {
    List<JsonTree> values = new ArrayList<>();
    try (JsonParser parser = JSON.createParser(text)) {
      while (parser.nextToken() != null) {
        values.add(new JsonTree(value(parser)));
      }
    }
    return values;
  }

  /** Reads the value at the parser's current token. */
  public static JsonTree read(JsonParser parser) throws IOException {
    return new JsonTree(parser.currentToken() == null ? null : value(parser));
  }

  /** Why a text is not JSON, without Jackson's references to its own settings. */
  public static String reason(JsonProcessingException failure) {
    return String.valueOf(failure.getOriginalMessage())
        .replaceAll(
            ", from `[^`]*`|Source: REDACTED[^;]*; |: enable `.*| \\(not recognized .*", "");
  }

  private static @Nullable Object value(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        String name;
        while ((name = parser.nextFieldName()) != null) {
          parser.nextToken();
          map.put(name, value(parser));
        }
        yield map;
      }
      case START_ARRAY -> {
        List<@Nullable Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          list.add(value(parser));
        }
        yield list;
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new BigDecimal(parser.getText());
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      default -> parser.getText();
    };
  }

  /** The member {@code name} of an object. */
  public JsonTree get(String name) {
    return new JsonTree(value instanceof Map<?, ?> map ? map.get(name) : null);
  }

  /** The elements of a list; an empty list for any other value. */
  public List<JsonTree> elements() {
    List<JsonTree> elements = new ArrayList<>();
    if (value instanceof List<?> list) {
      list.forEach(element -> elements.add(new JsonTree(element)));
    }
    return elements;
  }

  /** Whether this is a string, number or boolean with this text. */
  public boolean is(String expected) {
    return text().equals(expected);
  }

  /** A string, number or boolean as text; the empty string for any other value. */
  public String text() {
    return switch (value) {
      case String text -> text;
      case Boolean truth -> truth.toString();
      case BigDecimal number -> number.toPlainString();
      case null, default -> "";
    };
  }

  /** A number; 0 for any other value. */
  public BigDecimal number() {
    return value instanceof BigDecimal number ? number : BigDecimal.ZERO;
  }

  /** Whether there is a value. */
  public boolean isThere() {
    return value != null;
  }

  /** The members of an object, in order; empty for any other value. */
  public Map<String, JsonTree> members() {
    Map<String, JsonTree> members = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, member) -> members.put(String.valueOf(name), new JsonTree(member)));
    }
    return members;
  }

  /** The value as JSON on one line. */
  public String json() {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      write(json, value);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
    switch (value) {
      case null -> json.writeNull();
      case Map<?, ?> map -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> member : map.entrySet()) {
          json.writeFieldName(String.valueOf(member.getKey()));
          write(json, member.getValue());
        }
        json.writeEndObject();
      }
      case List<?> list -> {
        json.writeStartArray();
        for (Object element : list) {
          write(json, element);
        }
        json.writeEndArray();
      }
      case Boolean truth -> json.writeBoolean(truth);
      case BigDecimal number -> json.writeNumber(number);
      case JsonTree tree -> write(json, tree.value);
      default -> json.writeString(value.toString());
    }
  }
}
