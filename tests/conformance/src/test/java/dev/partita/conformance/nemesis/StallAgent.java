package dev.partita.conformance.nemesis;

import dev.partita.storage.ColumnFamily;
import dev.partita.testing.schedule.Agents;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs in a node, and holds reads or writes of its stores while a file of {@link SlowStores}
 * exists.
 */
public final class StallAgent {
  // The names of the files, and the lines that a process prints at its first stall of each kind.
  static final String READ = "stalled-read";
  static final String WRITE = "stalled-write";

  private static final Set<String> STORES =
      Set.of(
          "dev/partita/storage/rocksdb/RocksDbStore",
          "dev/partita/storage/rocksdb/RocksDbSnapshot");
  private static final ClassDesc SELF = ClassDesc.of(StallAgent.class.getName());
  private static final long POLL_NANOS = 5_000_000;
  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private static volatile Path switches;

  private StallAgent() {}

  /** Called by the JVM. */
  public static void premain(String directory, Instrumentation instrumentation) {
    switches = Path.of(directory);
    Agents.install(
        instrumentation,
        STORES::contains,
        (_, method) ->
            switch (method) {
              case "get", "multiGet", "cursor" -> StallAgent::rewriteRead;
              case "write" -> new WriteRewrite();
              default -> null;
            });
  }

  private static void rewriteRead(CodeBuilder code, CodeElement element) {
    if (element instanceof ReturnInstruction) {
      code.aload(code.parameterSlot(0))
          .invokestatic(
              SELF,
              "afterRead",
              MethodTypeDesc.of(ConstantDescs.CD_void, ClassDesc.of(ColumnFamily.class.getName())));
    }
    code.with(element);
  }

  private static final class WriteRewrite implements CodeTransform {
    @Override
    public void atStart(CodeBuilder code) {
      code.invokestatic(SELF, "beforeWrite", ConstantDescs.MTD_void);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      code.with(element);
    }
  }

  /** Called by instrumented code. */
  public static void afterRead(ColumnFamily family) {
    if (family == ColumnFamily.ITEMS) {
      stall(READ);
    }
  }

  /** Called by instrumented code. */
  public static void beforeWrite() {
    stall(WRITE);
  }

  private static void stall(String kind) {
    while (Files.exists(switches.resolve(kind))) {
      if (REPORTED.add(kind)) {
        System.out.println(kind);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
