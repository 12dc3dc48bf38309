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

  /** Whether this node has been in contact with the metadata leader since it started. */
  boolean isKnown();

  /** Whether that contact is recent enough to trust the identities. */
  boolean isCurrent();

  /** The administrator's key of an offline reset that is not stored yet; null if there is none. */
  @Nullable KeyPair resetKey();
}
