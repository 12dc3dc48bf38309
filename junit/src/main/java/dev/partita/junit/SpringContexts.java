package dev.partita.junit;

import java.lang.reflect.InvocationTargetException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Looks up the application context of a test class in Spring's cache, without loading it. It uses
 * the public API of Spring 5.2 and later by reflection, because Spring is optional.
 */
final class SpringContexts {
  private static final String PACKAGE = "org.springframework.test.context.";

  private SpringContexts() {}

  /** Supplies the context; null while it is not loaded, and for a class without Spring. */
  static Supplier<@Nullable Object> of(Class<?> testClass) {
    if (!usesSpring(testClass)) {
      return () -> null;
    }
    try {
      ClassLoader loader = testClass.getClassLoader();
      Class<?> managers = Class.forName(PACKAGE + "TestContextManager", true, loader);
      Class<?> contexts = Class.forName(PACKAGE + "TestContext", true, loader);
      Object manager = managers.getConstructor(Class.class).newInstance(testClass);
      Object context = managers.getMethod("getTestContext").invoke(manager);
      return () -> loaded(contexts, context);
    } catch (InvocationTargetException wrongConfiguration) {
      // Spring's own extension reports it.
      return () -> null;
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static boolean usesSpring(Class<?> type) {
    for (ExtendWith with : AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class)) {
      for (Class<?> extension : with.value()) {
        if (extension.getName().equals(PACKAGE + "junit.jupiter.SpringExtension")) {
          return true;
        }
      }
    }
    return type.getEnclosingClass() != null && usesSpring(type.getEnclosingClass());
  }

  private static @Nullable Object loaded(Class<?> contexts, Object context) {
    try {
      return (Boolean) contexts.getMethod("hasApplicationContext").invoke(context)
          ? contexts.getMethod("getApplicationContext").invoke(context)
          : null;
    } catch (InvocationTargetException closed) {
      // Spring's own extension reports that the test has closed the context.
      return null;
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static IllegalStateException unsupported(ReflectiveOperationException cause) {
    return new IllegalStateException("@PartitaWorker needs Spring 5.2 or newer", cause);
  }
}
