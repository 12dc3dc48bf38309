package dev.partita.junit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The extension is compiled with the newest JUnit, but must load in 5.5. JUnit cannot even read an
 * annotation whose extension implements a missing interface. This checks types, not their members.
 */
class EarlyJunitTest {
  private static final Pattern TYPE = Pattern.compile("org/junit/(?:[a-z]+/)+([A-Za-z$]+)");

  /** Add a type only if junit-jupiter-api 5.5.0 or junit-platform-commons 1.5.0 has it. */
  private static final String EARLY_TYPES =
      """
      AfterAllCallback AfterEachCallback AnnotationSupport BeforeAllCallback BeforeEachCallback
      ConditionEvaluationResult ExecutionCondition ExtendWith ExtensionConfigurationException
      ExtensionContext ExtensionContext$Namespace ExtensionContext$Store
      ExtensionContext$Store$CloseableResource InvocationInterceptor
      InvocationInterceptor$Invocation ParameterContext ParameterResolutionException
      ParameterResolver ReflectiveInvocationContext ResourceLock TestInstance
      TestInstance$Lifecycle TestWatcher
      """;

  @Test
  void theExtensionUsesOnlyTypesOfTheOldestSupportedVersion() throws Exception {
    Path classes =
        Path.of(WorkerStart.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Set<String> used = new TreeSet<>();
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        TYPE.matcher(Files.readString(file, ISO_8859_1))
            .results()
            .forEach(type -> used.add(type.group(1)));
      }
    }
    assertEquals(Set.of(EARLY_TYPES.split("\\s+")), used);
  }
}
