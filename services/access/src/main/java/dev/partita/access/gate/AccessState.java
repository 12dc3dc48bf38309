package dev.partita.access.gate;

import dev.partita.access.identity.AuthMode;
import dev.partita.access.identity.Identities;
import dev.partita.access.identity.KeyPair;
import org.jspecify.annotations.Nullable;

/** What this node knows about access control now. Cheap, thread-safe and never blocking. */
public interface AccessState {
  /** The mode in force. */
  AuthMode mode();

  /** The last known identities. */
  Identities identities();

  /** Whether the mode is known: the metadata replica was intact at the start or has caught up. */
  boolean isKnown();

  /** Whether the last contact with the metadata leader is recent enough to trust identities. */
  boolean isCurrent();

  /** The administrator's key of an offline reset that is not stored yet; null if there is none. */
  @Nullable KeyPair resetKey();
}
