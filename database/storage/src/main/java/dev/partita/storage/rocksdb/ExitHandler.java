package dev.partita.storage.rocksdb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.Optional;
import org.rocksdb.Env;
import org.slf4j.LoggerFactory;

/**
 * Lets a process exit while a store is open.
 *
 * <p>When the JVM exits or halts, a destructor of RocksDB joins its background threads. One that is
 * calling an event listener never returns from the stopped JVM, so the process would keep its ports
 * and its lock forever. This handler ends the process before that destructor runs, with the same
 * status and after Java's shutdown hooks. It needs glibc.
 */
final class ExitHandler {
  static final String THREAD_NAME = "exit-handler";

  private ExitHandler() {}

  /** Installs the handler in the background, because linking a native call would slow the start. */
  static void install() {
    // Handlers run in reverse order, and this registers the destructor.
    var _ = Env.getDefault();
    Thread.ofPlatform().daemon().name(THREAD_NAME).start(ExitHandler::register);
  }

  @SuppressWarnings("restricted")
  private static void register() {
    try {
      Linker linker = Linker.nativeLinker();
      SymbolLookup libc = linker.defaultLookup();
      Optional<MemorySegment> onExit = libc.find("on_exit");
      if (onExit.isPresent()) {
        // A handler gets the status as its first argument, which is all that _exit reads.
        int result =
            (int)
                linker
                    .downcallHandle(onExit.get(), FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS))
                    .invokeExact(libc.findOrThrow("_exit"), MemorySegment.NULL);
        if (result != 0) {
          throw new IllegalStateException("on_exit returned " + result);
        }
      }
    } catch (Throwable failed) {
      LoggerFactory.getLogger(ExitHandler.class)
          .warn("failed to install the exit handler; a halt may hang: {}", failed.toString());
    }
  }
}
