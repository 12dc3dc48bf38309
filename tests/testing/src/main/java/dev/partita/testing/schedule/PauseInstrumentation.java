package dev.partita.testing.schedule;

import dev.partita.testing.schedule.PausePoint.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Inserts the pause points of one method. */
final class PauseInstrumentation implements CodeTransform {
  private static final Pattern STORE_OR_LOG =
      Pattern.compile(
          "dev/partita/.*/(StoreReader|KeyValueStore|Snapshot|ResultCache|ReplicationLog)");
  private static final Set<String> LOCKS =
      Set.of("lock", "tryLock", "readLock", "writeLock", "tryWriteLock", "runSequentially");
  private static final Set<String> HAND_OFFS =
      Set.of("execute", "submit", "schedule", "offer", "complete", "join", "compareAndSet");
  private static final String BLOCK = "block";
  private static final ClassDesc REGISTRY = ClassDesc.of(PausePoints.class.getName());
  private static final MethodTypeDesc REACH =
      MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_int);
  private static final Map<String, Set<String>> SYNCHRONIZED = new ConcurrentHashMap<>();

  private final PauseArea area;
  private final String owner;
  private final String method;
  private int line;

  /** Goes before the next instruction, which is outside the exception range of a monitor. */
  private @Nullable PausePoint pending;

  PauseInstrumentation(String className, String method) {
    this.area = PauseArea.of(className).orElseThrow();
    this.owner = className.substring(className.lastIndexOf('/') + 1);
    this.method = method;
  }

  static boolean covers(String className) {
    return PauseArea.of(className).isPresent();
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (element instanceof LineNumber number) {
      line = number.line();
    }
    if (element instanceof Instruction && pending != null) {
      insert(code, pending);
      pending = null;
    }
    if (element instanceof MonitorInstruction monitor) {
      code.dup();
      if (monitor.opcode() == Opcode.MONITORENTER) {
        insert(code, point(Kind.BEFORE_MONITOR, BLOCK));
      } else {
        pending = point(Kind.AFTER_MONITOR, BLOCK);
      }
    } else if (element instanceof InvokeInstruction call) {
      instrument(code, call);
    } else if (element instanceof ReturnInstruction && hasFewLocks() && !method.startsWith("<")) {
      insert(code, point(Kind.BEFORE_RETURN, "return"));
    }
    code.with(element);
  }

  /** These areas coordinate through volatile fields, so lock boundaries would miss their races. */
  private boolean hasFewLocks() {
    return area == PauseArea.PIPELINE || area == PauseArea.PAGE_CACHE;
  }

  private void instrument(CodeBuilder code, InvokeInstruction call) {
    String callee = call.owner().asInternalName();
    String name = call.name().stringValue();
    if (covers(callee)
        && SYNCHRONIZED
            .computeIfAbsent(callee, PauseInstrumentation::synchronizedMethods)
            .contains(name + call.type().stringValue())) {
      insert(code, point(Kind.BEFORE_MONITOR, name));
      pending = point(Kind.AFTER_MONITOR, name);
    } else if (LOCKS.contains(name)) {
      insert(code, point(Kind.BEFORE_LOCK, name));
    } else if (callee.endsWith("Lock") && (name.equals("unlock") || name.equals("close"))) {
      pending = point(Kind.AFTER_LOCK, name);
    } else if (HAND_OFFS.contains(name) && !callee.startsWith("java/lang/String")) {
      insert(code, point(Kind.HAND_OFF, name));
    } else if (area == PauseArea.GROUP && STORE_OR_LOG.matcher(callee).matches()) {
      pending = point(Kind.AFTER_CALL, name);
    }
  }

  private PausePoint point(Kind kind, String target) {
    return new PausePoint(owner, method, line, kind, target);
  }

  /** For a block, its monitor is on the stack. */
  private void insert(CodeBuilder code, PausePoint point) {
    if (!point.target().equals(BLOCK)) {
      code.aconst_null();
    }
    code.loadConstant(PausePoints.register(area, point)).invokestatic(REGISTRY, "reach", REACH);
  }

  private static Set<String> synchronizedMethods(String className) {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(className + ".class")) {
      return in == null
          ? Set.of()
          : ClassFile.of().parse(in.readAllBytes()).methods().stream()
              .filter(method -> method.flags().has(AccessFlag.SYNCHRONIZED))
              .map(method -> method.methodName().stringValue() + method.methodType().stringValue())
              .collect(Collectors.toSet());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
