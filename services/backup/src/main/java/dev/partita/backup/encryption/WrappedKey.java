package dev.partita.backup.encryption;

import dev.partita.backup.job.PermanentFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A data key, encrypted with a master key: the object {@code keys/ID/MASTER}. */
record WrappedKey(String id, String master, byte[] content) {
  static final String PREFIX = "keys/";

  static WrappedKey of(Secret key, Secret master) {
    return new WrappedKey(
        key.id(),
        master.id(),
        Envelope.encrypt(
            master, /* writer= */ null, name(key.id(), master.id()), key.bytes(), Secret.BYTES));
  }

  static String name(String id, String master) {
    return PREFIX + id + "/" + master;
  }

  String name() {
    return name(id, master);
  }

  /** The data key; null if its master key is not among these, or the content is damaged. */
  @Nullable Secret unwrap(List<Secret> masters) {
    try {
      Envelope envelope = Envelope.of(name(), content);
      for (Secret key : masters) {
        if (key.id().equals(master) && envelope != null && envelope.length() == Secret.BYTES) {
          return new Secret(envelope.decrypt(key, content, 0, 0, Secret.BYTES));
        }
      }
      return null;
    } catch (PermanentFailure damaged) {
      return null;
    }
  }
}
