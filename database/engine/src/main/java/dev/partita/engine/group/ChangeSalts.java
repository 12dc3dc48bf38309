package dev.partita.engine.group;

import dev.partita.base.Formats;
import dev.partita.base.RandomSource;
import dev.partita.engine.change.ChangeRecord;
import java.util.function.IntSupplier;

/**
 * Draws the salts of change records. Whatever is stored, such as a table's id, repeats in a fork or
 * a copied directory, so only bits that are drawn for each batch keep their event ids apart.
 */
final class ChangeSalts {
  private static final int FORMAT = 11;

  private final RandomSource random;
  private volatile IntSupplier format = Formats.CURRENT::oldest;

  ChangeSalts(RandomSource random) {
    this.random = random;
  }

  void followFormat(IntSupplier current) {
    format = current;
  }

  /** Returns no salt while older nodes may read the record. */
  long next() {
    return format.getAsInt() < FORMAT ? ChangeRecord.NO_SALT : random.nextLong();
  }
}
