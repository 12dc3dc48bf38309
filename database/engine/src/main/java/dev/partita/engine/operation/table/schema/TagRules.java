package dev.partita.engine.operation.table.schema;

import dev.partita.model.api.ApiException;
import dev.partita.model.api.Tag;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tags: at most 50 a table; letters, digits, white space and {@code + - = . _ : / @}; keys that
 * start with {@code aws:} are AWS's own.
 *
 * <p>Source: AWS, "Tagging restrictions in DynamoDB".
 */
public final class TagRules {
  private static final int TAGS_MAX = 50;
  private static final Pattern ALLOWED = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");

  private TagRules() {}

  /** The tags of a table after {@code added} were put over {@code present}. */
  public static Map<String, String> merge(Map<String, String> present, List<Tag> added) {
    Map<String, String> merged = new LinkedHashMap<>(present);
    Map<String, String> seen = new LinkedHashMap<>();
    for (Tag tag : added) {
      check(tag);
      if (seen.put(tag.key(), tag.value()) != null) {
        throw ApiException.invalidValues("Duplicate tag key: " + tag.key());
      }
      merged.put(tag.key(), tag.value());
    }
    if (merged.size() > TAGS_MAX) {
      throw ApiException.validation(
          "Number of Tags exceed the current limit for the provided ResourceArn");
    }
    return merged;
  }

  private static void check(Tag tag) {
    if (tag.key().startsWith("aws:")) {
      throw ApiException.invalidValues("Tag keys that start with aws: are reserved");
    }
    if (!ALLOWED.matcher(tag.key()).matches()) {
      throw ApiException.invalidValues("Tag key has invalid characters: " + tag.key());
    }
    if (!ALLOWED.matcher(tag.value()).matches()) {
      throw ApiException.invalidValues("Tag value has invalid characters: " + tag.value());
    }
  }
}
