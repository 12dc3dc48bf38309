package dev.partita.backup.archive;

import java.util.List;

/**
 * Sorted rows in the files {@code ID/0} to {@code ID/files-1} of an archive.
 *
 * @param bytes of the rows, before compression
 */
public record Run(String id, int files, long rows, long bytes, long minTime, long maxTime) {
  /** The uncompressed size of several runs. */
  public static long totalBytes(List<Run> runs) {
    return runs.stream().mapToLong(Run::bytes).sum();
  }
}
