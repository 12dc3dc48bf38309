package dev.partita.conformance.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A shell or Python process that keeps its variables between blocks and exits on any error. */
final class Interpreter implements AutoCloseable {
  /** Printed after each block. */
  static final String DONE = "end-of-block";

  static final List<String> SHELL =
      List.of(
          "bash",
          "-eo",
          "pipefail",
          "-c",
          "while read -r block; do . \"$block\" </dev/null; echo " + DONE + "; done");
  static final List<String> PYTHON =
      List.of(
          "python3",
          "-uc",
          "import sys\nfor f in sys.stdin: exec(open(f.strip()).read()); print(sys.argv[1])",
          DONE);

  private final Path output;
  private final Process process;

  Interpreter(ProcessBuilder command) throws IOException {
    output = Files.createTempFile(command.directory().toPath(), "output", "");
    process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  /** Runs {@code code} until its output contains {@code until}, and returns that output. */
  String run(String code, String until) throws IOException {
    int start = output().length();
    Path block = Files.writeString(Files.createTempFile(output.getParent(), "block", ""), code);
    process.outputWriter().append(block + "\n").flush();
    Patience.await(code, () -> !process.isAlive() || output().indexOf(until, start) >= 0);
    String printed = output().substring(start);
    assertTrue(printed.contains(until), () -> code + "failed:\n" + printed);
    return printed;
  }

  private String output() {
    try {
      return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    Patience.await("the interpreter has ended", () -> !process.isAlive());
  }
}
