package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.bench.compare.Comparison;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the program without the module {@code bench} on its class path. */
class WithoutLaboratoryTest {
  @Test
  void theHelpListsOnlyTheInstalledSubcommands() throws Exception {
    // Unlike "bench --help", this creates all commands.
    String help = run(0, "help", "bench");
    assertTrue(help.contains("\n  ycsb "), help);
    assertFalse(help.contains("\n  compare "), help);
  }

  @Test
  void anOptionOfTheLaboratoryNamesTheMissingJar() throws Exception {
    String error = run(2, "bench", "--access");
    assertTrue(error.contains("needs the jar partita-bench"), error);
  }

  private static String run(int exitCode, String command, String argument) throws Exception {
    Path bench =
        Path.of(Comparison.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !Path.of(entry).equals(bench))
            .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classPath,
            PartitaCommand.class.getName(),
            command,
            argument);
    builder.environment().clear();
    Process process = builder.redirectErrorStream(true).start();
    try {
      String output = process.inputReader().readAllAsString();
      assertEquals(exitCode, process.waitFor(), output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
