package dev.partita.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A directory in which the scripts of CI run. */
record Checkout(Path root) {
  static final String CONFORMANCE = "tests/conformance/src/test/java/dev/partita/conformance/";

  /**
   * A small repository with the real scripts. Their tools are fakes that print their arguments, and
   * fail if their command line contains the variable {@code BROKEN}.
   */
  static Checkout sample(Path root) throws IOException {
    Checkout sample = new Checkout(root);
    for (String name : List.of("run", "affected", "steps.sh", "modules", "check-selection")) {
      sample.write(".ci/" + name, SourceTree.read(SourceTree.root().resolve(".ci/" + name)));
    }
    String fake =
        """
        #!/bin/sh
        echo "called ${0##*/} $*; lint: resolved"
        case "${0##*/} $*" in *"${BROKEN:-nothing}"*) exit 1 ;; esac
        """;
    for (String name :
        List.of("lint", "compatibility", "upgrade", "package", "no-skips", "server-logs")) {
      sample.write(".ci/" + name, fake);
    }
    sample.write(
        ".ci/mvn",
        fake
            + """
            passed='[INFO] Tests run: 1, Failures: 0'
            case $* in
              *verify*) echo "${QUICK-$passed}" ;;
              *-Pslow*) echo "${SLOW-$passed}" ;;
              *) echo "$passed" ;;
            esac
            """);
    sample.write(
        ".ci/prepare.sh",
        """
        PATH=$PWD/.ci:$PATH privileged=
        await_test_servers() { :; }
        lint_scripts() { :; }
        """);
    sample.write(".ci/last-release", "HEAD");
    sample.write(
        ".ci/affected.txt", "cache/*\n  Cache*\ndocs/*\n  run:tidy\npom.xml\n  manual/*\n");
    sample.write(".gitignore", "target\n");
    sample.write("pom.xml", "<module>cache</module>\n<module>tests/conformance</module>\n");
    sample.write("docs/use/dax.md", "# Cache");
    sample.write("cache/src/main/java/Cache.java", "class Cache {}");
    sample.write("cache/src/test/java/Contract.java", "@Test\nvoid inherited() {}");
    sample.write(
        "cache/src/test/java/UnitTest.java",
        "class UnitTest extends Contract {\n@Test\nvoid evicts() {}\nvoid fill() {}");
    sample.write(CONFORMANCE + "CacheHitTest.java", "Client client;\n@Test\nvoid hits() {}");
    sample.write(CONFORMANCE + "Client.java", "Wire wire;");
    sample.write(CONFORMANCE + "Wire.java", "");
    sample.write(CONFORMANCE + "manual/ManualExamplesTest.java", "");
    sample.run(
        0,
        """
        git init -q && git checkout -qb main
        git config user.name test && git config user.email test@example.com
        git add . && git commit -qm first
        """);
    return sample;
  }

  void write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
  }

  /** Runs shell commands, checks their exit code and returns their output. */
  String run(int exitCode, String commands) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-ec", commands).directory(root.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    Process shell = builder.redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, shell.onExit().join().exitValue(), output);
    return output;
  }
}
