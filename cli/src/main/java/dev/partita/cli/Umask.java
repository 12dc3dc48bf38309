package dev.partita.cli;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;

/**
 * Makes all files that this process creates private. Only the umask reaches those of RocksDB and
 * Ratis, and unlike explicit modes it lets an operator share a folder with a default ACL.
 */
final class Umask {
  private static final int GROUP_AND_OTHERS = 0b000_111_111;

  private Umask() {}

  /** Sets the umask to 077. Does nothing on Windows, which has none. */
  @SuppressWarnings("restricted")
  static void restrict() {
    Linker linker = Linker.nativeLinker();
    MemorySegment umask = linker.defaultLookup().find("umask").orElse(null);
    if (umask == null) {
      return;
    }
    try {
      linker
          .downcallHandle(umask, FunctionDescriptor.ofVoid(JAVA_INT))
          .invokeExact(GROUP_AND_OTHERS);
    } catch (Throwable failed) {
      throw new IllegalStateException("failed to set the umask", failed);
    }
  }
}
