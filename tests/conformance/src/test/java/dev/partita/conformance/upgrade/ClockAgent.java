package dev.partita.conformance.upgrade;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.time.Instant;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Offsets a server's wall clock from its first reading. With the real time, a server would discard
 * the stream records and idempotency tokens of a fixture before a test could check them.
 */
public final class ClockAgent implements ClassFileTransformer {
  private final long offsetMillis;

  private ClockAgent(long offsetMillis) {
    this.offsetMillis = offsetMillis;
  }

  /** Writes the agent to {@code jar}; returns the JVM option that makes it {@code time} now. */
  static String option(Path jar, Instant time) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", ClockAgent.class.getName());
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return "-javaagent:" + jar + "=" + Duration.between(Instant.now(), time).toMillis();
  }

  /** Called by the JVM before the server's main method. */
  public static void premain(String offsetMillis, Instrumentation instrumentation) {
    instrumentation.addTransformer(new ClockAgent(Long.parseLong(offsetMillis)));
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] bytes) {
    if (!name.startsWith("dev/partita/base/Clock")) {
      return null;
    }
    CodeTransform addOffset =
        (code, element) -> {
          code.with(element);
          if (element instanceof InvokeInstruction call
              && call.name().equalsString("currentTimeMillis")) {
            code.loadConstant(offsetMillis).ladd();
          }
        };
    ClassFile classes = ClassFile.of();
    return classes.transformClass(
        classes.parse(bytes), ClassTransform.transformingMethodBodies(addOffset));
  }
}
