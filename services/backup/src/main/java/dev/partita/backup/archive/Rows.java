package dev.partita.backup.archive;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A sequence of rows in {@link Row#ORDER}. It holds no resource that needs closing. */
public interface Rows {
  /** The next row; null at the end. */
  @Nullable Row next() throws IOException;
}
