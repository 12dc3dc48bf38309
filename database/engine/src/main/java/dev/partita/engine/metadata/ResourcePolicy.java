package dev.partita.engine.metadata;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * The resource-based policy of a table or stream.
 *
 * @param document JSON; opaque to the engine
 * @param revision the RevisionId that clients see
 */
public record ResourcePolicy(String document, long revision) {

  /** The first format with resource policies. */
  public static final int FORMAT = 5;

  static FieldWriter add(FieldWriter fields, int field, @Nullable ResourcePolicy policy) {
    return policy == null
        ? fields
        : fields.nested(
            field, new FieldWriter().text(1, policy.document).integer(2, policy.revision));
  }

  static @Nullable ResourcePolicy read(FieldReader fields, int field) {
    return fields.nested(field).stream()
        .map(policy -> new ResourcePolicy(policy.text(1), policy.integer(2, 0)))
        .findFirst()
        .orElse(null);
  }
}
