package dev.partita.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/**
 * A record that gains a member keeps its released constructor. A copy made with that constructor
 * still compiles, but drops the new member.
 */
@AnalyzeClasses(packages = "dev.partita", importOptions = DoNotIncludeTests.class)
class RecordConstructorsTest {
  private static final Path EXCEPTIONS =
      SourceTree.root().resolve("tests/tidy/src/test/resources/short-constructors.txt");

  @ArchTest
  static void mainCodePassesEveryMember(JavaClasses classes) {
    Set<String> calls = shortCalls(classes);
    for (String line : SourceTree.read(EXCEPTIONS).lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      String constructor = words.getFirst() + " ";
      words.forEach(caller -> calls.remove(constructor + caller));
      calls.removeIf(call -> words.contains("*") && call.startsWith(constructor));
    }
    assertEquals(Set.of(), calls, "call the canonical constructor, or see " + EXCEPTIONS);
  }

  /** The uses of public constructors that omit members, as "Record/parameters Caller". */
  private static Set<String> shortCalls(JavaClasses classes) {
    Set<String> calls = new TreeSet<>();
    for (JavaClass caller : classes) {
      for (JavaCodeUnitAccess<?> call : caller.getCodeUnitAccessesFromSelf()) {
        JavaClass type = call.getTargetOwner();
        boolean delegates = type.equals(caller) && call.getOrigin().isConstructor();
        if (type.isRecord()
            && !delegates
            && call.getTarget().resolveMember().orElse(null) instanceof JavaConstructor target
            && target.getModifiers().contains(JavaModifier.PUBLIC)
            && target.getParameters().size() < members(type)) {
          String file = call.getSourceCodeLocation().getSourceFileName().replace(".java", "");
          calls.add(type.getSimpleName() + "/" + target.getParameters().size() + " " + file);
        }
      }
    }
    return calls;
  }

  private static long members(JavaClass type) {
    return type.getFields().stream()
        .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
        .count();
  }

  public record Grown(int first, int second, int third) {
    static final IntFunction<Grown> FACTORY = Grown::new;

    public Grown(int first) {
      this(first, 0, 0);
    }

    public Grown(int first, int second) {
      this(first, second, 0);
    }

    Grown copy() {
      return new Grown(first, second);
    }
  }

  @Test
  void callsAndReferencesAreFound() {
    assertEquals(
        Set.of("Grown/1 RecordConstructorsTest", "Grown/2 RecordConstructorsTest"),
        shortCalls(new ClassFileImporter().importClasses(Grown.class)));
  }
}
