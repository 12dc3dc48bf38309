package dev.partita.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code .ci/affected} and the check of {@code -Dtest}. */
@Tag("slow")
class SelectionTest {
  private static final String HIT = "test:dev/partita/conformance/CacheHitTest.java";

  private Checkout checkout;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    checkout = Checkout.sample(directory);
  }

  private void assertSelects(String change, String... expected) throws IOException {
    assertEquals(
        List.of(expected),
        checkout
            .run(0, change + "; .ci/affected --list")
            .lines()
            .filter(line -> !line.equals("run:tidy"))
            .toList());
  }

  private void assertFails(String commands, String reason) throws IOException {
    String output = checkout.run(1, commands);
    assertTrue(output.contains(reason), output);
  }

  @Test
  void aSourceSelectsItsModuleAndItsEntriesUntilItIsMerged() throws IOException {
    String file = "cache/src/main/java/New.java";
    for (String step :
        List.of(
            "touch " + file,
            "git add .",
            "git checkout -qb topic; git commit -qm new",
            "git update-ref refs/remotes/origin/main main; git branch -qD main",
            "git checkout -qb main")) {
      assertSelects(step, "lint:" + file, "run:compatibility", "test:UnitTest.java", HIT);
    }
    assertFails("git checkout -q topic; .ci/affected", "nothing differs");
  }

  @Test
  void aRenamedFileCountsInBothPlaces() throws IOException {
    assertSelects(
        "git mv cache/src/main/java/Cache.java docs/use/start.md",
        "page:start",
        "run:compatibility",
        "test:UnitTest.java",
        HIT,
        "test:dev/partita/conformance/manual/ManualExamplesTest.java");
  }

  @Test
  void deletedTestsAndPagesAreNotRun() throws IOException {
    assertSelects("rm docs/use/dax.md cache/src/test/java/UnitTest.java");
  }

  @Test
  void aTestToolSelectsItsIndirectUsers() throws IOException {
    String file = Checkout.CONFORMANCE + "Wire.java";
    assertSelects("echo >>" + file, "lint:" + file, HIT);
  }

  @Test
  void anUnknownPathSelectsEverything() throws IOException {
    assertSelects("touch 'new file'", "run:everything", "unknown:new file");
    assertTrue(checkout.run(0, ".ci/affected").contains("passed: lint quick slow upgrade package"));
  }

  @Test
  void theFirstFailureEndsTheRun() throws IOException {
    checkout.write("cache/src/main/java/New.java", "");
    assertTrue(checkout.run(0, ".ci/affected").contains("-Pslow"));
    for (String step : List.of("compatibility", "lint", "tidy", "includesFile")) {
      assertFalse(checkout.run(1, "BROKEN=" + step + " .ci/affected").contains("-Pslow"), step);
    }
  }

  @Test
  void theTableMustMatchTheTests() throws IOException {
    checkout.run(0, ".ci/affected --check-table");
    checkout.run(0, "mv " + Checkout.CONFORMANCE + "{CacheHit,Other}Test.java");
    assertFails(
        ".ci/affected --check-table",
        "unassigned: " + Checkout.CONFORMANCE + "OtherTest.java\nmatches nothing: Cache*");
  }

  @Test
  void everyNameMustMatchATestOfTheSelectedModules() throws IOException {
    String check = "cd cache; ../.ci/check-selection ";
    String projects = " \"[MavenProject: a:b:1 @ $PWD/pom.xml]\"";
    checkout.run(0, check + "'Un*,**/UnitTest.java,UnitTest#ev*+inherited,!Other'" + projects);
    for (String names : List.of("UnitTest,Unit", "UnitTest#evicts+fill", "CacheHitTest")) {
      assertFails(check + names + projects, "matches no test");
    }
  }
}
