package dev.partita.access.identity;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A lasting access key. Its secret is encrypted with its id as the purpose. */
public record AccessKey(String id, byte[] sealedSecret, boolean active, long createdMillis) {
  static AccessKey seal(KeyPair pair, KeyRing ring, long nowMillis) throws IOException {
    byte[] sealed = ring.seal(pair.secret().getBytes(StandardCharsets.UTF_8), pair.id());
    return new AccessKey(pair.id(), sealed, /* active= */ true, nowMillis);
  }

  /** The secret; null if {@code ring} cannot decrypt it. */
  public @Nullable String secret(KeyRing ring) {
    byte[] secret = ring.open(sealedSecret, id);
    return secret == null ? null : new String(secret, StandardCharsets.UTF_8);
  }
}
