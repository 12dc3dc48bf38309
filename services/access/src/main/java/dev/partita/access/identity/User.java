package dev.partita.access.identity;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A user with its access keys, of which it has at most two. */
public record User(Profile profile, boolean enabled, List<AccessKey> keys) implements StoredRecord {
  /** The user that acts as the account's root. */
  public static final String ADMINISTRATOR = "administrator";

  static final String PREFIX = "user/";

  static User decode(FieldReader fields) {
    return new User(
        Profile.decode(fields),
        fields.integer(10, 0) == 1,
        fields.nested(11).stream()
            .map(key ->
                new AccessKey(key.text(1), key.bytes(2), key.integer(3, 0) == 1, key.integer(4, 0)))
            .toList());
  }

  @Override
  public String recordName() {
    return StoredRecord.recordName(PREFIX, profile.name());
  }

  @Override
  public byte[] encode() {
    FieldWriter fields = profile.encode().integer(10, enabled ? 1 : 0);
    for (AccessKey key : keys) {
      fields.nested(
          11,
          new FieldWriter()
              .text(1, key.id())
              .bytes(2, key.sealedSecret())
              .integer(3, key.active() ? 1 : 0)
              .integer(4, key.createdMillis()));
    }
    return fields.toRecord();
  }

  /** Whether it acts as the account's root. */
  public boolean isAdministrator() {
    return profile.name().equals(ADMINISTRATOR);
  }

  /** Its key with this id; null if there is none. */
  public @Nullable AccessKey key(String id) {
    for (AccessKey key : keys) {
      if (key.id().equals(id)) {
        return key;
      }
    }
    return null;
  }

  User withKeys(List<AccessKey> next) {
    return new User(profile, enabled, next);
  }
}
