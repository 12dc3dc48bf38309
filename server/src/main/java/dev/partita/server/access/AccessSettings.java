package dev.partita.server.access;

import dev.partita.access.identity.AuthMode;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of access control.
 *
 * @param mode the least mode; null keeps the stored mode, which is open in a new data directory
 * @param keyFile the keys that encrypt stored secrets; null for a file in the data directory
 * @param stalenessMax how long a node of a cluster trusts its identities without contact with the
 *     metadata leader; from {@link #STALENESS_DEFAULT} to a day
 */
public record AccessSettings(
    @Nullable AuthMode mode, @Nullable Path keyFile, Duration stalenessMax) {
  /** Also the minimum: less would refuse valid requests during elections. */
  public static final Duration STALENESS_DEFAULT = Duration.ofSeconds(5);

  /** No option is given. */
  public static final AccessSettings DEFAULT = new AccessSettings(null, null);

  /**
   * Checks the staleness.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  public AccessSettings {
    if (stalenessMax.compareTo(STALENESS_DEFAULT) < 0
        || stalenessMax.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException(
          "auth-staleness-max must be from 5 to 86400 seconds, not " + stalenessMax.toSeconds());
    }
  }

  /** With the default staleness. */
  public AccessSettings(@Nullable AuthMode mode, @Nullable Path keyFile) {
    this(mode, keyFile, STALENESS_DEFAULT);
  }

  /** Whether the operator wants nodes to outlast a loss of the metadata leader. */
  public boolean extendsStaleness() {
    return stalenessMax.compareTo(STALENESS_DEFAULT) > 0;
  }
}
