package dev.partita.conformance.manual;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pastes the examples of each page in order; CONTRIBUTING.md describes the conventions. */
@Tag("slow")
class ManualExamplesTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern START = Pattern.compile("(?:\\./)?partita start([^#\n]*)(?:#.*)?\n");

  private static Workstation workstation;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    String tools = "command -v aws && command -v curl && python3 -c 'import boto3'";
    assumeTrue(
        new ProcessBuilder("sh", "-c", tools).start().waitFor() == 0,
        "needs the AWS CLI, curl and boto3");
    workstation = new Workstation(directory);
  }

  @AfterAll
  static void stop() {
    if (workstation != null) {
      workstation.close();
    }
  }

  static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"), 2)) {
      return Stream.concat(Stream.of(ROOT.resolve("README.md")), files.sorted())
          .filter(file -> file.toString().endsWith(".md"))
          .toList();
    }
  }

  /** All pages, or those whose names {@code partita.pages} lists, as in {@code start,testing}. */
  static List<Path> selectedPages() throws IOException {
    String names = System.getProperty("partita.pages", ".*").replace(',', '|');
    return pages().stream()
        .filter(page -> page.getFileName().toString().matches("(" + names + ")\\.md"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("selectedPages")
  void examplesWorkWhenPasted(Path page) throws Exception {
    paste(Files.readString(page));
  }

  @Test
  void aFailingCommandOrAWrongOutputFails() {
    assertThrows(AssertionError.class, () -> paste("```sh\nfalse\ntrue\n```\n"));
    assertThrows(AssertionError.class, () -> paste("```sh\necho 1\n```\n\nprints `2`.\n"));
  }

  @Test
  void residentCommandsUseTheCallersStreamsVariablesAndDirectory() throws IOException {
    paste(
        """
        ```sh
        partita sql -c 'SELECT * FROM missing' >out 2>err || echo "partita failed"
        test -s err -a ! -s out
        aws dynamodb missing >out 2>err || echo "aws failed"
        test -s err -a ! -s out
        partita cert authority outer
        mkdir inner
        (cd inner && partita cert authority inner)
        test -s authority.pem -a -s inner/authority.pem
        cd inner
        printf '[default]\\nregion = from-file\\n' >config
        AWS_CONFIG_FILE=config aws configure get region
        ```

        prints `partita failed`, `aws failed` and `from-file`.
        """);
  }

  /** Each {@code partita start} begins a new session; before the first, the server has defaults. */
  private void paste(String page) throws IOException {
    List<Example> examples = Example.of(page);
    int next = 0;
    while (next < examples.size()) {
      Matcher start = START.matcher(examples.get(next).code());
      String[] options = {};
      if (start.matches()) {
        next++;
        options = start.group(1).isBlank() ? options : start.group(1).strip().split(" +", -1);
      }
      try (Session session = new Session(workstation, options)) {
        while (next < examples.size() && !START.matcher(examples.get(next).code()).matches()) {
          Example example = examples.get(next++);
          assertPrints(example, session.paste(example));
        }
      }
    }
  }

  private static void assertPrints(Example example, String output) {
    int from = 0;
    for (String expected : example.expected()) {
      int found = output.indexOf(expected, from);
      assertTrue(found >= 0, () -> example.code() + "did not print " + expected + ":\n" + output);
      from = found + expected.length();
    }
  }
}
