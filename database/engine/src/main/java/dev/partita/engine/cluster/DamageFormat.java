package dev.partita.engine.cluster;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DamagedRange;
import dev.partita.storage.format.DamagedValueException;

/** What cannot be read on another node, so that this one can say it in the words of tables. */
final class DamageFormat {
  private static final int VALUE = 1;
  private static final int FILE = 2;
  private static final int RANGE_OF_FILE = 3;

  private DamageFormat() {}

  /** Writes a {@link DamagedValueException} or a {@link DamagedFileException}. */
  static void write(MessageWriter out, RuntimeException damage) {
    if (damage instanceof DamagedValueException value) {
      out.tag(VALUE).bytes(value.key());
    } else if (damage instanceof DamagedFileException file) {
      DamagedRange range = file.range();
      out.tag(range == null ? FILE : RANGE_OF_FILE)
          .text(file.file())
          .number(file.position() - DamagedFileException.UNKNOWN_POSITION)
          .text(file.detail());
      if (range != null) {
        out.text(range.family().name()).bytes(range.after()).bytes(range.before());
      }
    } else {
      throw new IllegalArgumentException("no damage", damage);
    }
  }

  static RuntimeException read(MessageReader in) {
    int tag = in.tag();
    return switch (tag) {
      case VALUE -> new DamagedValueException("a value of another node is damaged", in.bytes());
      case FILE -> file(in);
      case RANGE_OF_FILE ->
          file(in)
              .withRange(
                  new DamagedRange(ColumnFamily.valueOf(in.text()), in.wrapped(), in.wrapped()));
      default -> throw MessageReader.unknown(tag);
    };
  }

  private static DamagedFileException file(MessageReader in) {
    return new DamagedFileException(
        in.text(), in.number() + DamagedFileException.UNKNOWN_POSITION, in.text(), null);
  }
}
