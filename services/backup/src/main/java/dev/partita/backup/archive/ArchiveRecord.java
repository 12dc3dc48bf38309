package dev.partita.backup.archive;

import org.jspecify.annotations.Nullable;

/**
 * An archive of this database, in the system table. The object store holds a copy of the manifest
 * for disaster recovery.
 *
 * @param owner the fencing token of the only writer; 0 if the archive needs no work
 * @param version grows with every copy
 * @param copy the key of the latest copy; null before the first
 */
public record ArchiveRecord(Manifest manifest, long owner, long version, @Nullable String copy) {
  /** Its kind in the system table. */
  public static final String KIND = "archive";

  public ArchiveRecord with(Manifest next) {
    return new ArchiveRecord(next, owner, version, copy);
  }
}
