package dev.partita.conformance.nemesis;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A defect that a test must find. It changes methods of some classes while a node loads them, so
 * that the product contains nothing of it.
 */
public enum PlantedDefect {
  /**
   * A leader that is cut off goes on until it hears of another one. The lease must be enough to
   * keep it from doing harm, so this alone must change nothing. The others contain it.
   */
  LEADS_FOR_LONG,

  /** A leader answers strongly consistent reads without a lease. */
  READS_WITHOUT_LEASE(
      new Change("dev/partita/replication/ratis/RatisLog", "holdsLease", returnTrue())),

  /** A write is acknowledged as soon as one node has it on disk, instead of most of them. */
  ACKNOWLEDGES_WITHOUT_MAJORITY(
      new Change(
          "org/apache/ratis/server/impl/LeaderStateImpl$MinMajorityMax",
          "getMajority",
          // The element at (length - 1) / 2 becomes the last one.
          (code, element) -> {
            if (element instanceof ConstantInstruction constant
                && constant.opcode() == Opcode.ICONST_2) {
              code.iconst_1();
            } else {
              code.with(element);
            }
          }));

  private record Change(String className, String method, CodeTransform code) {
    byte[] applyTo(byte[] bytes) {
      System.out.println("planted: " + className + "." + method);
      ClassFile classes = ClassFile.of();
      return classes.transformClass(
          classes.parse(bytes),
          ClassTransform.transformingMethodBodies(
              candidate -> candidate.methodName().equalsString(method), code));
    }
  }

  @SuppressWarnings("ImmutableEnumChecker") // keep nothing between calls
  private final Map<String, Change> changes = new HashMap<>();

  PlantedDefect(Change... changes) {
    Change leadsForLong =
        new Change("org/apache/ratis/server/impl/LeaderStateImpl", "checkLeadership", returnTrue());
    this.changes.put(leadsForLong.className, leadsForLong);
    for (Change change : changes) {
      this.changes.put(change.className, change);
    }
  }

  private static CodeTransform returnTrue() {
    return ((CodeTransform) (_, _) -> {})
        .andThen(CodeTransform.endHandler(code -> code.iconst_1().ireturn()));
  }

  /**
   * Makes an agent for a JVM that is to have the defect.
   *
   * @param directory for the agent's file
   * @return the option of the JVM
   */
  String agent(Path directory) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", PlantedDefect.class.getName());
    Path file = directory.resolve(name() + ".jar");
    new JarOutputStream(Files.newOutputStream(file), manifest).close();
    return "-javaagent:" + file + "=" + name();
  }

  /** Called by the JVM before the node's main method. */
  public static void premain(String name, Instrumentation instrumentation) {
    PlantedDefect defect = valueOf(name);
    instrumentation.addTransformer(
        new ClassFileTransformer() {
          @Override
          public byte @Nullable [] transform(
              @Nullable ClassLoader loader,
              String loaded,
              @Nullable Class<?> redefined,
              ProtectionDomain domain,
              byte[] bytes) {
            Change change = defect.changes.get(loaded);
            return change == null ? null : change.applyTo(bytes);
          }
        });
  }
}
