package dev.partita.engine.metadata;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.Map;
import java.util.TreeMap;

/**
 * A named consumer of a table's changes. It always gets new images.
 *
 * @param id unique, and never used again
 * @param kind the feature that consumes the changes
 * @param settings opaque to the engine
 */
public record Subscription(
    String id, String kind, boolean oldImages, Map<String, String> settings) {
  /** The stored form, which is also sent between nodes. */
  public FieldWriter encode() {
    FieldWriter fields = new FieldWriter().text(1, id).text(2, kind).integer(3, oldImages ? 1 : 0);
    new TreeMap<>(settings)
        .forEach((key, value) -> fields.nested(4, new FieldWriter().text(1, key).text(2, value)));
    return fields;
  }

  /** Reads what {@link #encode} wrote. */
  public static Subscription decode(FieldReader fields) {
    Map<String, String> settings = new TreeMap<>();
    fields.nested(4).forEach(setting -> settings.put(setting.text(1), setting.text(2)));
    return new Subscription(fields.text(1), fields.text(2), fields.integer(3, 0) == 1, settings);
  }
}
