package dev.partita.engine.metadata;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * Marks a table that stays CREATING until a job has filled it.
 *
 * @param sourceTableArn null unless it is a restore
 * @param sourceBackupArn null unless a backup is restored
 * @param restoreMillis the restored point in time
 */
public record TableLoad(
    String jobId,
    @Nullable String sourceTableArn,
    @Nullable String sourceBackupArn,
    long restoreMillis) {
  /** The load of an import. */
  public TableLoad(String jobId) {
    this(jobId, null, null, 0);
  }

  FieldWriter encode() {
    FieldWriter fields = new FieldWriter().text(1, jobId).integer(4, restoreMillis);
    if (sourceTableArn != null) {
      fields.text(2, sourceTableArn);
    }
    if (sourceBackupArn != null) {
      fields.text(3, sourceBackupArn);
    }
    return fields;
  }

  static TableLoad decode(FieldReader fields) {
    return new TableLoad(
        fields.text(1),
        fields.has(2) ? fields.text(2) : null,
        fields.has(3) ? fields.text(3) : null,
        fields.integer(4, 0));
  }
}
