package dev.partita.access.identity;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What users and roles have in common.
 *
 * @param id differs between two that had the same name
 * @param policies the names of the attached policies
 */
public record Profile(
    String name, String id, long createdMillis, Map<String, String> tags, List<String> policies) {
  static Profile decode(FieldReader fields) {
    Map<String, String> tags = new TreeMap<>();
    fields.nested(4).forEach(tag -> tags.put(tag.text(1), tag.text(2)));
    return new Profile(fields.text(1), fields.text(2), fields.integer(3, 0), tags, fields.texts(5));
  }

  /** Uses the field numbers below 10. */
  FieldWriter encode() {
    FieldWriter fields = new FieldWriter().text(1, name).text(2, id).integer(3, createdMillis);
    tags.forEach((key, value) -> fields.nested(4, new FieldWriter().text(1, key).text(2, value)));
    policies.forEach(policy -> fields.text(5, policy));
    return fields;
  }

  Profile withTags(@Nullable Map<String, String> next) {
    return next == null ? this : new Profile(name, id, createdMillis, next, policies);
  }

  Profile withPolicies(List<String> next) {
    return new Profile(name, id, createdMillis, tags, next);
  }
}
