package dev.partita.storage;

import org.jspecify.annotations.Nullable;

/**
 * The content of a file is damaged. The message is one line for the operator: {@code damaged file
 * NAME at byte N}, followed by what was found there.
 */
public final class DamagedFileException extends StorageException {
  private static final long serialVersionUID = 1L;

  /** {@link #position()} when it is not known. */
  public static final long UNKNOWN_POSITION = -1;

  private final String file;
  private final long position;
  private final String detail;
  private final transient @Nullable DamagedRange range;

  /**
   * @param file path of the file, or "unknown"
   * @param position byte offset, or {@link #UNKNOWN_POSITION}
   * @param detail what was found there
   */
  public DamagedFileException(
      String file, long position, String detail, @Nullable Throwable cause) {
    this(file, position, detail, null, cause);
  }

  private DamagedFileException(
      String file,
      long position,
      String detail,
      @Nullable DamagedRange range,
      @Nullable Throwable cause) {
    super(
        "damaged file "
            + file
            + (position == UNKNOWN_POSITION ? "" : " at byte " + position)
            + ": "
            + detail,
        cause);
    this.file = file;
    this.position = position;
    this.detail = detail;
    this.range = range;
  }

  /** The same damage, with the name of the file. */
  public DamagedFileException in(String damagedFile) {
    return new DamagedFileException(damagedFile, position, detail, range, getCause());
  }

  /** The same damage, with the keys that cannot be read. */
  public DamagedFileException withRange(DamagedRange damagedRange) {
    return new DamagedFileException(file, position, detail, damagedRange, getCause());
  }

  public String file() {
    return file;
  }

  public long position() {
    return position;
  }

  /** What was found there. */
  public String detail() {
    return detail;
  }

  /** The keys that cannot be read; null if unknown. */
  public @Nullable DamagedRange range() {
    return range;
  }
}
