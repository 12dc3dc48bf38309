package dev.partita.storage.rocksdb;

/**
 * The beginning of a MANIFEST record, which lists files that were added to a store and removed from
 * it. Only one field is read: which write-ahead logs the store still needs.
 *
 * <p>A record is a sequence of fields, each a tag and its content. The fields before the needed one
 * are numbers or short strings; everything else, such as files, comes after it. Source: RocksDB,
 * db/version_edit.h and VersionEdit::EncodeTo in db/version_edit.cc.
 */
final class VersionEdit {
  /** The field is within this number of bytes from the start of the record. */
  static final int HEAD_BYTES = 256;

  private static final int COMPARATOR = 1;
  private static final int LOG_NUMBER = 2;
  private static final int NEXT_FILE_NUMBER = 3;
  private static final int PREVIOUS_LOG_NUMBER = 9;
  private static final int SMALLEST_NEEDED_LOG = 10;
  private static final int LARGEST_COLUMN_FAMILY = 203;
  private static final int DATABASE_ID = 8193;

  private final byte[] head;
  private final int length;
  private int position;

  private VersionEdit(byte[] head, int length) {
    this.head = head;
    this.length = length;
  }

  /**
   * The number of the first write-ahead log that the store needs from this record on; 0 if the
   * record does not contain it.
   *
   * @param head the first {@code length} bytes of the record, at most {@link #HEAD_BYTES}
   */
  static long smallestNeededLog(byte[] head, int length) {
    return new VersionEdit(head, length).smallestNeededLog();
  }

  private long smallestNeededLog() {
    while (position < length) {
      switch ((int) number()) {
        case SMALLEST_NEEDED_LOG -> {
          long log = number();
          return position <= length ? log : 0;
        }
        case LOG_NUMBER, NEXT_FILE_NUMBER, PREVIOUS_LOG_NUMBER, LARGEST_COLUMN_FAMILY -> number();
        case COMPARATOR, DATABASE_ID -> {
          long text = number();
          if (text > length) {
            return 0;
          }
          position += (int) text;
        }
        default -> {
          return 0;
        }
      }
    }
    return 0;
  }

  /** Seven bits per byte, the lowest first. Ends beyond {@link #length} if a byte is missing. */
  private long number() {
    long number = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      int next = position < length ? head[position] : 0x80;
      position++;
      number |= (next & 0x7fL) << shift;
      if ((next & 0x80) == 0) {
        break;
      }
    }
    return number;
  }
}
