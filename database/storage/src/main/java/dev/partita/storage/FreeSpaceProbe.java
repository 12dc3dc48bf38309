package dev.partita.storage;

import java.io.IOException;

/** Returns how much space a file system has left. */
@FunctionalInterface
public interface FreeSpaceProbe {

  /** The number of bytes that this process may still write. */
  long freeBytes() throws IOException;
}
