package dev.partita.access.signature;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a signature must be made for.
 *
 * @param regions null for any region
 */
public record Scope(String service, @Nullable Set<String> regions) {
  private static final int REGION_LENGTH_MAX = 64;

  boolean includes(String region) {
    return regions == null
        ? !region.isEmpty()
            && region.length() <= REGION_LENGTH_MAX
            && region.chars().allMatch(c -> c == '-' || (c < 128 && Character.isLetterOrDigit(c)))
        : regions.contains(region);
  }
}
