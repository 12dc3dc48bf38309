package dev.partita.storage.rocksdb;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets compaction threads yield the processor to requests, on Linux.
 *
 * <p>RocksDB's own setting uses nice 19, which leaves a thread 1.5 % of a busy processor: writes
 * would stall, and requests would wait for locks that a starved thread holds. Five steps leave it a
 * quarter. Without privileges, a thread cannot raise its priority again.
 */
final class CompactionPriority {
  static final int NICE_STEPS = 5;

  private static final Logger LOGGER = LoggerFactory.getLogger(CompactionPriority.class);
  private static final int PRIO_PROCESS = 0;

  /** On Linux, this id means the calling thread; on other systems, the whole process. */
  private static final int CALLER = 0;

  private CompactionPriority() {}

  /** Linked at the first compaction, so that the start does not pay for it. */
  private static final class Calls {
    static final MethodHandle GET =
        link("getpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    static final MethodHandle SET =
        link("setpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));

    private Calls() {}

    @SuppressWarnings("restricted")
    private static MethodHandle link(String name, FunctionDescriptor signature) {
      Linker linker = Linker.nativeLinker();
      return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
    }
  }

  /** Sets the calling thread's priority below that of the process. Idempotent. */
  static void lower() {
    if (!"Linux".equals(System.getProperty("os.name"))) {
      return;
    }
    try {
      int process = (int) Calls.GET.invokeExact(PRIO_PROCESS, (int) ProcessHandle.current().pid());
      if ((int) Calls.SET.invokeExact(PRIO_PROCESS, CALLER, process + NICE_STEPS) != 0) {
        LOGGER.debug("the system refused to lower the priority of a compaction");
      }
    } catch (Throwable unavailable) {
      LOGGER.debug("failed to lower the priority of a compaction", unavailable);
    }
  }
}
