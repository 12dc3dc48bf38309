package dev.partita.backup.encryption;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How a node encrypts archives.
 *
 * @param keyFile null if the node has no key
 * @param rejectsPlain whether unencrypted objects, which anyone could have forged, are rejected
 */
public record EncryptionSettings(@Nullable Path keyFile, boolean rejectsPlain) {
  public static final EncryptionSettings NONE = new EncryptionSettings(null, false);
}
