package dev.partita.access.authorization;

import dev.partita.iam.ConditionKeys;
import dev.partita.iam.Policy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an action is performed on.
 *
 * @param arn canonical, or {@code *}
 * @param policy the resource policy that covers it
 */
record Resource(String arn, Map<String, String> tags, @Nullable Policy policy) {
  /** A resource without tags and policy. */
  static Resource bare(String arn) {
    return new Resource(arn, Map.of(), null);
  }

  ConditionKeys keys() {
    return ConditionKeys.ofTags("aws:resourcetag/", tags);
  }
}
