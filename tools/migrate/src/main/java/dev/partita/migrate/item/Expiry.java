package dev.partita.migrate.item;

import dev.partita.client.JsonTree;
import java.time.Duration;

/**
 * The time to live of a table.
 *
 * @param attribute empty if it is disabled
 */
public record Expiry(String attribute) {
  /** Time to live ignores older times. */
  private static final Duration AGE_MAX = Duration.ofDays(5 * 365);

  /** Whether time to live is enabled. */
  public boolean isEnabled() {
    return !attribute.isEmpty();
  }

  /** Whether time to live may delete this item at this time. */
  public boolean hasExpired(JsonTree item, long epochMillis) {
    JsonTree expiry = item.get(attribute).get("N");
    if (!isEnabled() || !expiry.isThere()) {
      return false;
    }
    double age = (double) epochMillis / 1_000 - Double.parseDouble(expiry.text());
    return age > 0 && age < (double) AGE_MAX.toSeconds();
  }
}
