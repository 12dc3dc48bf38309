package dev.partita.migrate.item;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.signature.Hmac;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Drops attributes or replaces them by a keyed hash. A path is the names of nested maps, joined by
 * dots, and passes through lists. Thread-safe.
 */
public final class Masks {
  private static final int HASH_BYTES = 16;

  /** At most 37 digits, which a number can hold. */
  private static final int NUMBER_BYTES = 15;

  private final Set<String> dropped;
  private final Map<String, LongAdder> matches = new LinkedHashMap<>();
  private final byte[] key;

  /** Masks whose hashes use this key, which may be empty if nothing is hashed. */
  public Masks(List<String> dropped, List<String> hashed, byte[] key) {
    this.dropped = Set.copyOf(dropped);
    this.key = key.clone();
    Stream.concat(dropped.stream(), hashed.stream())
        .forEach(path -> matches.put(path, new LongAdder()));
  }

  /** Whether this attribute is changed. */
  public boolean covers(String path) {
    return matches.containsKey(path);
  }

  /** How many values each path has masked so far. */
  public Map<String, Long> matches() {
    Map<String, Long> counts = new LinkedHashMap<>();
    matches.forEach((path, count) -> counts.put(path, count.sum()));
    return counts;
  }

  /** The masked item. */
  public byte[] apply(byte[] item) throws IOException {
    if (matches.isEmpty()) {
      return item;
    }
    return ItemJson.bytes(new JsonTree(attributes("", JsonTree.parse(item), false)));
  }

  private Map<String, Object> attributes(String prefix, JsonTree map, boolean isHashed)
      throws IOException {
    Map<String, Object> masked = new LinkedHashMap<>();
    for (Map.Entry<String, JsonTree> attribute : map.members().entrySet()) {
      String path = prefix + attribute.getKey();
      LongAdder count = matches.get(path);
      if (count != null) {
        count.increment();
      }
      if (!dropped.contains(path)) {
        masked.put(
            attribute.getKey(), value(path, attribute.getValue(), isHashed || count != null));
      }
    }
    return masked;
  }

  private Object value(String path, JsonTree typed, boolean isHashed) throws IOException {
    if (typed.get("M").isThere()) {
      return Map.of("M", attributes(path + ".", typed.get("M"), isHashed));
    }
    if (typed.get("L").isThere()) {
      List<Object> elements = new ArrayList<>();
      for (JsonTree element : typed.get("L").elements()) {
        elements.add(value(path, element, isHashed));
      }
      return Map.of("L", elements);
    }
    if (!isHashed) {
      return typed;
    }
    String type = String.join(",", typed.members().keySet());
    JsonTree value = typed.get(type);
    return switch (type) {
      case "S", "N", "B" -> Map.of(type, hash(type.charAt(0), value.text()));
      case "SS", "NS", "BS" ->
          Map.of(
              type,
              value.elements().stream().map(each -> hash(type.charAt(0), each.text())).toList());
      // A hash of two possible values would reveal which items share one.
      case "BOOL" -> Map.of(type, false);
      case "NULL" -> typed;
      default -> throw new IOException("failed to mask " + path + ": unknown type " + type);
    };
  }

  private String hash(char type, String text) {
    byte[] hash = new Hmac(key).of((type + Digests.canonical(type, text)).getBytes(UTF_8));
    return switch (type) {
      case 'N' -> new BigInteger(1, hash, 0, NUMBER_BYTES).toString();
      case 'B' -> Base64.getEncoder().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
      default -> HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    };
  }
}
