package dev.partita.migrate.item;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Cuts items out of responses without building trees. */
public final class ItemJson {
  private ItemJson() {}

  /** Consumes the value of a member; the parser is at its first token. */
  @FunctionalInterface
  public interface MemberReader {
    /** Must leave the parser at the last token of the value. */
    void read(String name, JsonParser parser) throws IOException;
  }

  /** Reads the members of a document. */
  public static void read(byte[] document, MemberReader reader) throws IOException {
    try (JsonParser parser = JsonTree.parser(document)) {
      parser.nextToken();
      members(parser, reader);
    }
  }

  /** Reads the members of the object at the current token. */
  public static void members(JsonParser parser, MemberReader reader) throws IOException {
    require(parser, JsonToken.START_OBJECT);
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      reader.read(name, parser);
    }
  }

  /** The text of the object at the current token. */
  public static byte[] slice(JsonParser parser, byte[] document) throws IOException {
    require(parser, JsonToken.START_OBJECT);
    int start = (int) parser.currentTokenLocation().getByteOffset();
    parser.skipChildren();
    return Arrays.copyOfRange(
        document, start, (int) parser.currentTokenLocation().getByteOffset() + 1);
  }

  /** The texts of the objects in the array at the current token. */
  public static List<byte[]> slices(JsonParser parser, byte[] document) throws IOException {
    require(parser, JsonToken.START_ARRAY);
    List<byte[]> objects = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      objects.add(slice(parser, document));
    }
    return objects;
  }

  /** The key attributes of an item. */
  public static JsonTree key(JsonTree item, List<String> keyNames) {
    Map<String, JsonTree> key = new LinkedHashMap<>();
    keyNames.forEach(name -> key.put(name, item.get(name)));
    return new JsonTree(key);
  }

  /** A tree as UTF-8. */
  public static byte[] bytes(JsonTree tree) {
    return tree.json().getBytes(UTF_8);
  }

  private static void require(JsonParser parser, JsonToken token) throws IOException {
    if (!parser.hasToken(token)) {
      throw new IOException(
          "malformed response: " + parser.currentToken() + " instead of " + token);
    }
  }
}
