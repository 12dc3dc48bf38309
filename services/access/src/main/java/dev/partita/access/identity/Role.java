package dev.partita.access.identity;

import dev.partita.storage.format.FieldReader;

/** A role, and who may assume it for how long. */
public record Role(Profile profile, String trustPolicy, int sessionSecondsMax)
    implements StoredRecord {
  static final String PREFIX = "role/";

  static Role decode(FieldReader fields) {
    return new Role(Profile.decode(fields), fields.text(10), (int) fields.integer(11, 0));
  }

  @Override
  public String recordName() {
    return StoredRecord.recordName(PREFIX, profile.name());
  }

  @Override
  public byte[] encode() {
    return profile.encode().text(10, trustPolicy).integer(11, sessionSecondsMax).toRecord();
  }
}
