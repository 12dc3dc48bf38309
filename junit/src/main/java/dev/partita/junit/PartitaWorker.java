package dev.partita.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Like {@link PartitaTest}, but also for code that creates its own clients. Before the test class
 * is initialized, it sets the system properties from which the AWS SDK for Java 2 takes its
 * endpoint, region and key. They select one account for the rest of this JVM's life, which is reset
 * to {@code init} before each test.
 *
 * <p>Annotated classes never run concurrently in one JVM. A client that was created earlier is not
 * redirected, so annotate every test class that loads such code. It needs JUnit 5.9.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith({WorkerStart.class, PartitaExtension.class})
@ResourceLock("dev.partita.junit.worker")
public @interface PartitaWorker {
  /** A directory of schemas and items or a template, as for {@code --init}; empty for none. */
  String init() default "";

  /** More arguments of {@code partita start}, such as {@code {"--capacity", "enforced"}}. */
  String[] options() default {};
}
