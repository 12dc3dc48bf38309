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

/** Tests the control flow of {@code .ci/run}. */
@Tag("slow")
class CiRunTest {
  private Checkout checkout;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    checkout = Checkout.sample(directory);
  }

  private static String lastLine(String output) {
    return output.lines().toList().getLast();
  }

  @Test
  void staticChecksFailBeforeAnyTestRuns() throws IOException {
    for (String step : List.of("lint", "tidy", "compatibility")) {
      String output = checkout.run(1, "BROKEN=" + step + " .ci/run");
      assertFalse(output.contains("== quick"), output);
    }
  }

  @Test
  void everythingRunsAndTheLastLineRepeatsTheFailures() throws IOException {
    String failures =
        """
        export BROKEN=upgrade QUICK='[ERROR] Tests run: 2, Failures: 1 <<< FAILURE! -- in a.OneTest
        [INFO] Tests run: 1, Failures: 0 -- in a.GoodTest
        [ERROR] Tests run: 1, Errors: 1 <<< FAILURE! -- in b.TwoTest$Nested'
        export SLOW='[ERROR] Tests run: 1, Failures: 1 <<< FAILURE! -- in c.SlowTest'
        """;
    String output = checkout.run(1, failures + ".ci/run");
    assertTrue(output.contains("called package"), output);
    String commit = checkout.run(0, "git rev-parse HEAD; git commit -qm fix --allow-empty").strip();
    String command = lastLine(output);
    assertEquals(
        "SEED_COMMIT=" + commit + " .ci/run quick=a.OneTest,b.TwoTest slow=c.SlowTest upgrade",
        command);

    String again = checkout.run(1, failures + command);
    assertEquals(command, lastLine(again));
    assertTrue(again.contains("-Dsurefire.includes=a/OneTest,b/TwoTest;"), again);
    assertFalse(again.contains("called package") || again.contains("no test ran"), again);
  }

  @Test
  void aBrokenBuildRepeatsItsWholeStage() throws IOException {
    assertTrue(checkout.run(1, "BROKEN=verify .ci/run").endsWith(" .ci/run quick\n"));
  }

  @Test
  void aStageOrANameWithoutTestsFails() throws IOException {
    assertTrue(checkout.run(1, "SLOW='Tests run: 0' .ci/run").endsWith(" .ci/run slow\n"));
    String one = "SLOW='Tests run: 1 -- in a.OneTest' .ci/run slow=OneTest";
    checkout.run(0, one);
    assertTrue(checkout.run(1, one + ",One").contains("no test ran in the stage slow One\n"));
  }
}
