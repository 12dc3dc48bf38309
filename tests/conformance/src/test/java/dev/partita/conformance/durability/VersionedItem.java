package dev.partita.conformance.durability;

import dev.partita.testing.reference.Json;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The items of these tests. All attributes follow from key and version, so a mixture of two
 * versions is detected. Version 0 means no item.
 */
final class VersionedItem {
  /** The version of an item that is a mixture of several versions. */
  static final int HALF_DONE = -1;

  private static final int BODY_CHARACTERS_MAX = 3_000;
  private static final int LARGE_BODY_CHARACTERS_MAX = 100_000;
  private static final int LARGE_BODIES_ONE_IN = 40;

  private VersionedItem() {}

  /** The item in the API's JSON. */
  static Json.ObjectOf json(String key, int version) {
    return Json.object("k", value(key))
        .with("version", value(Integer.toString(version)))
        .with("body", value(body(key, version)))
        .with("end", value(Integer.toString(version)));
  }

  /** The size of the item by AWS's rules, in bytes; 0 for version 0. */
  static long byteSize(String key, int version) {
    int digits = Integer.toString(version).length();
    return version == 0
        ? 0
        : "k".length()
            + key.length()
            + "version".length()
            + digits
            + "body".length()
            + body(key, version).length()
            + "end".length()
            + digits;
  }

  /** The version of an item; {@link #HALF_DONE} if its attributes do not fit together. */
  static int version(String key, Json.ObjectOf item) {
    if (item.member("version").orElse(Json.object()) instanceof Json.ObjectOf attribute) {
      int claimed = Integer.parseInt(attribute.text("S").orElse("-1"));
      return claimed > 0 && item.equals(json(key, claimed)) ? claimed : HALF_DONE;
    }
    return HALF_DONE;
  }

  /** The values for version, body and end in an UpdateExpression. */
  static Json.ObjectOf updateValues(String key, int version) {
    return Json.object(":version", value(Integer.toString(version)))
        .with(":body", value(body(key, version)));
  }

  static Json.ObjectOf key(String key) {
    return Json.object("k", value(key));
  }

  private static Json.ObjectOf value(String text) {
    return Json.object("S", Json.text(text));
  }

  private static String body(String key, int version) {
    SplittableRandom random = new SplittableRandom(key.hashCode() * 31L + version);
    int lengthMax =
        random.nextInt(LARGE_BODIES_ONE_IN) == 0 ? LARGE_BODY_CHARACTERS_MAX : BODY_CHARACTERS_MAX;
    String part = "%s:%d:%x;".formatted(key, version, random.nextLong()).toLowerCase(Locale.ROOT);
    int length = random.nextInt(lengthMax);
    return part.repeat(length / part.length() + 1).substring(0, length);
  }
}
