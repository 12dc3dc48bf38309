package dev.partita.conformance.nemesis;

import dev.partita.testing.schedule.Agents;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.Instrumentation;
import java.time.Duration;

/** A Java agent that delays a new leader's first message to each follower. */
public final class SlowFirstMessage {
  static final String REPORT = "delaying the first message";

  private static final String APPENDER = "org/apache/ratis/grpc/server/GrpcLogAppender";
  private static final Duration DELAY = Duration.ofMillis(400);

  private SlowFirstMessage() {}

  /** Called by the JVM. */
  public static void premain(String argument, Instrumentation instrumentation) {
    Agents.install(
        instrumentation,
        APPENDER::equals,
        (_, method) -> method.equals("run") ? new Delayed() : null);
  }

  /** Called when an appender's thread starts. */
  public static void delay() throws InterruptedException {
    System.err.println(REPORT);
    Thread.sleep(DELAY);
  }

  private static final class Delayed implements CodeTransform {
    @Override
    public void atStart(CodeBuilder code) {
      code.invokestatic(
          ClassDesc.of(SlowFirstMessage.class.getName()), "delay", ConstantDescs.MTD_void);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      code.with(element);
    }
  }
}
