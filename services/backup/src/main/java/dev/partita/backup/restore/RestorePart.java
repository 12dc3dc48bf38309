package dev.partita.backup.restore;

import dev.partita.backup.parts.Checkpoint;
import dev.partita.backup.parts.HashRange;
import dev.partita.storage.format.ItemKeyFormat;

/**
 * The checkpoint of a part of a restore.
 *
 * @param after the rows of the range up to this key are loaded
 */
record RestorePart(HashRange range, byte[] after, long items) implements Checkpoint {
  @Override
  public long location() {
    return ItemKeyFormat.hashOf(after);
  }
}
