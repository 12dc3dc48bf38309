package dev.partita.migrate.item;

import dev.partita.base.Bytes;
import dev.partita.base.signature.Sha256;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Hashes items so that equal ones match, whatever their order of members and notation. */
public final class Digests {
  /** The length of a digest. */
  public static final int BYTES = 16;

  private Digests() {}

  /** The digest of an item or a key. */
  public static Bytes of(JsonTree item) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    try {
      attributes(digest, item);
    } catch (IllegalArgumentException invalid) {
      throw new IOException("malformed item: " + invalid.getMessage(), invalid);
    }
    return Bytes.wrap(Arrays.copyOf(digest.digest(), BYTES));
  }

  /** The digest of an item or a key in JSON. */
  public static Bytes of(byte[] item) throws IOException {
    return of(JsonTree.parse(item));
  }

  /** One notation for each scalar of type S, N or B. */
  static String canonical(char type, String text) {
    return switch (type) {
      case 'N' -> new BigDecimal(text).stripTrailingZeros().toString();
      case 'B' -> Base64.getEncoder().encodeToString(Base64.getDecoder().decode(text));
      default -> text;
    };
  }

  private static void attributes(MessageDigest digest, JsonTree map) {
    Map<String, JsonTree> sorted = new TreeMap<>(map.members());
    count(digest, sorted.size());
    sorted.forEach((name, value) -> {
      text(digest, name);
      value(digest, value);
    });
  }

  private static void value(MessageDigest digest, JsonTree typed) {
    Map<String, JsonTree> members = typed.members();
    if (members.size() != 1) {
      throw new IllegalArgumentException("a value has " + members.size() + " types");
    }
    String type = members.keySet().iterator().next();
    JsonTree value = typed.get(type);
    text(digest, type);
    switch (type) {
      case "S", "N", "B" -> text(digest, canonical(type.charAt(0), value.text()));
      case "BOOL", "NULL" -> text(digest, value.text());
      case "SS", "NS", "BS" -> {
        List<JsonTree> elements = value.elements();
        count(digest, elements.size());
        elements.stream()
            .map(element -> canonical(type.charAt(0), element.text()))
            .sorted()
            .forEachOrdered(element -> text(digest, element));
      }
      case "L" -> {
        List<JsonTree> elements = value.elements();
        count(digest, elements.size());
        elements.forEach(element -> value(digest, element));
      }
      case "M" -> attributes(digest, value);
      default -> throw new IllegalArgumentException("unknown type " + type);
    }
  }

  private static void count(MessageDigest digest, int count) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(count).array());
  }

  /** As UTF-16, because UTF-8 would merge unpaired surrogates. */
  private static void text(MessageDigest digest, String text) {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + 2 * text.length());
    bytes.putInt(text.length()).asCharBuffer().put(text);
    digest.update(bytes.array());
  }
}
