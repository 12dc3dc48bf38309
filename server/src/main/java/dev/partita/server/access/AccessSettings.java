package dev.partita.server.access;

import dev.partita.access.identity.AuthMode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of access control.
 *
 * @param mode null keeps the stored mode, which is open in a new data directory
 * @param keyFile the keys that encrypt stored secrets; null for a file in the data directory
 */
public record AccessSettings(@Nullable AuthMode mode, @Nullable Path keyFile) {
  /** No option is given. */
  public static final AccessSettings DEFAULT = new AccessSettings(null, null);
}
