package dev.partita.json;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a parser's tokens into a tree of mutable maps and lists. It does not recurse, so a client
 * cannot exhaust the stack. A format with other rules overrides the protected methods. Thread-safe.
 */
public class TreeReader {
  private final Nulls nulls;

  /** Creates a reader. */
  public TreeReader(Nulls nulls) {
    this.nulls = nulls;
  }

  /**
   * Reads the only value of a new parser.
   *
   * @return null if there is no value, or if it is null
   * @throws IOException if the input is malformed or continues after the value
   */
  public final @Nullable Object readDocument(JsonParser parser) throws IOException {
    Object value = parser.nextToken() == null ? null : read(parser);
    if (parser.nextToken() != null) {
      throw new JsonParseException(parser, "more than one value");
    }
    return value;
  }

  /** Reads the object that starts at the current token, and stops at its last token. */
  public final Map<String, Object> readObject(JsonParser parser) throws IOException {
    if (!parser.hasToken(JsonToken.START_OBJECT)) {
      throw new JsonParseException(parser, "not an object");
    }
    Map<String, Object> members = new LinkedHashMap<>();
    checkValue(parser);
    fill(parser, new OpenObject(members));
    return members;
  }

  /** Reads the value that starts at the current token, and stops at its last token. */
  public final @Nullable Object read(JsonParser parser) throws IOException {
    Open open = open(parser);
    if (open == null) {
      return scalar(parser);
    }
    fill(parser, open);
    return open.value();
  }

  private void fill(JsonParser parser, Open outermost) throws IOException {
    ArrayDeque<Open> path = new ArrayDeque<>();
    path.push(outermost);
    while (!path.isEmpty()) {
      JsonToken token = parser.nextToken();
      if (token == JsonToken.END_OBJECT || token == JsonToken.END_ARRAY) {
        path.pop();
        continue;
      }
      Open parent = path.element();
      String name = "";
      if (parent instanceof OpenObject object) {
        name = parser.currentName();
        checkName(parser, object.value);
        parser.nextToken();
      }
      Open child = open(parser);
      Object value = child == null ? scalar(parser) : child.value();
      if (value != null || nulls == Nulls.KEEP) {
        parent.add(name, value);
      }
      if (child != null) {
        path.push(child);
      }
    }
  }

  /** The object or list that starts at the current token; null at a scalar. */
  private @Nullable Open open(JsonParser parser) throws IOException {
    checkValue(parser);
    if (parser.hasToken(JsonToken.START_OBJECT)) {
      return new OpenObject(new LinkedHashMap<>());
    }
    return parser.hasToken(JsonToken.START_ARRAY) ? new OpenList(new ArrayList<>()) : null;
  }

  /** Converts the current string, number, boolean or null. */
  protected @Nullable Object scalar(JsonParser parser) throws IOException {
    JsonToken token = parser.currentToken();
    return switch (token) {
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      // The end of the input, or a byte string of CBOR.
      case null, default -> throw new JsonParseException(parser, "no value: " + token);
    };
  }

  /**
   * Converts the current number. By default, a whole number is the smallest of Integer, Long and
   * BigInteger that fits, and any other JSON number is a Double.
   */
  protected Object number(JsonParser parser) throws IOException {
    return parser.getNumberValue();
  }

  /**
   * May reject the current member name, given the members before it. By default, a duplicate
   * replaces the earlier value.
   */
  protected void checkName(JsonParser parser, Map<String, ?> earlier) throws IOException {}

  /** May reject a value at its first token. */
  protected void checkValue(JsonParser parser) throws IOException {}

  /** An object or list whose last token has not been read. */
  private sealed interface Open {
    Object value();

    void add(String name, @Nullable Object child);
  }

  private record OpenObject(Map<String, Object> value) implements Open {
    @Override
    public void add(String name, @Nullable Object child) {
      value.put(name, child);
    }
  }

  private record OpenList(List<@Nullable Object> value) implements Open {
    @Override
    public void add(String name, @Nullable Object child) {
      value.add(child);
    }
  }
}
