package dev.partita.access.identity;

import dev.partita.storage.format.FieldReader;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A record of access control. {@code docs/internals/formats.md} lists the fields of each kind. */
sealed interface StoredRecord permits Setup, User, Role, NamedPolicy, MetricsToken {
  /** The name under which it is stored. */
  String recordName();

  /** Its stored form. */
  byte[] encode();

  /** Names are unique without regard to case, as in IAM. */
  static String recordName(String prefix, String name) {
    return prefix + name.toLowerCase(Locale.ROOT);
  }

  /** Decodes a record; null if this version does not know its kind. */
  static @Nullable StoredRecord decode(String recordName, byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    return switch (recordName.substring(0, recordName.indexOf('/') + 1)) {
      case Setup.NAME -> Setup.decode(fields);
      case User.PREFIX -> User.decode(fields);
      case Role.PREFIX -> Role.decode(fields);
      case NamedPolicy.PREFIX -> NamedPolicy.decode(fields);
      case MetricsToken.PREFIX -> MetricsToken.decode(fields);
      default -> null;
    };
  }
}
