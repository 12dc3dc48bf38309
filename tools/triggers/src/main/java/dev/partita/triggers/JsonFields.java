package dev.partita.triggers;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** Reads JSON field by field, without building a tree. */
final class JsonFields {
  static final JsonFactory FACTORY = new JsonFactory();

  private JsonFields() {}

  /** Reads the value of a field. The parser is at its first token and must be left at its last. */
  @FunctionalInterface
  interface Field {
    void read(String name) throws IOException;
  }

  /** Reads an element. The parser is at its first token and must be left at its last. */
  @FunctionalInterface
  interface Element {
    void read() throws IOException;
  }

  /** Calls {@code field} for every field of the object that begins at the current token. */
  static void object(JsonParser parser, Field field) throws IOException {
    require(parser, JsonToken.START_OBJECT);
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      field.read(name);
    }
  }

  /** Calls {@code element} for every element of the array that begins at the current token. */
  static void array(JsonParser parser, Element element) throws IOException {
    require(parser, JsonToken.START_ARRAY);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      element.read();
    }
  }

  /** The string at the current token. */
  static String string(JsonParser parser) throws IOException {
    require(parser, JsonToken.VALUE_STRING);
    return parser.getText();
  }

  private static void require(JsonParser parser, JsonToken token) throws IOException {
    if (!parser.hasToken(token)) {
      throw new JsonParseException(
          parser, "expected " + token + ", found " + parser.currentToken());
    }
  }
}
