package dev.partita.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.partita.json.Nulls;
import dev.partita.json.TreeReader;
import dev.partita.json.TreeWriter;
import dev.partita.json.TreeWriter.Layout;
import java.io.IOException;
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
  /** An attribute's name may have 64 KB, which is more than Jackson's default. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(1 << 20).build())
          .build();

  private static final TreeReader READER =
      new TreeReader(Nulls.KEEP) {
        @Override
        protected Object number(JsonParser parser) throws IOException {
          return new BigDecimal(parser.getText());
        }
      };

  private static final TreeWriter WRITER =
      new TreeWriter(JSON, Nulls.KEEP, Layout.COMPACT) {
        @Override
        protected void write(JsonGenerator out, @Nullable Object value) throws IOException {
          if (value instanceof JsonTree tree) {
            write(out, tree.value);
          } else if (value instanceof BigDecimal number) {
            out.writeNumber(number);
          } else if (value instanceof Number
              || (value instanceof Iterable && !(value instanceof List))) {
            // Only a BigDecimal is a number, and only a List is an array.
            out.writeString(value.toString());
          } else {
            super.write(out, value);
          }
        }
      };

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
      return new JsonTree(parser.nextToken() == null ? null : READER.read(parser));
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
        values.add(new JsonTree(READER.read(parser)));
      }
    }
    return values;
  }

  /** A parser with the limits of {@link #parse}, for documents that are not read as one tree. */
  public static JsonParser parser(byte[] text) throws IOException {
    return JSON.createParser(text);
  }

  /** Reads the value at the parser's current token. */
  public static JsonTree read(JsonParser parser) throws IOException {
    return new JsonTree(parser.currentToken() == null ? null : READER.read(parser));
  }

  /** Why a text is not JSON, without Jackson's references to its own settings. */
  public static String reason(JsonProcessingException failure) {
    return String.valueOf(failure.getOriginalMessage())
        .replaceAll(
            ", from `[^`]*`|Source: REDACTED[^;]*; |: enable `.*| \\(not recognized .*", "");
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
    return WRITER.toText(value);
  }
}
