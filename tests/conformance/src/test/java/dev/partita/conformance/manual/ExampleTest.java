package dev.partita.conformance.manual;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExampleTest {
  private static final String BLOCK = "```sh\necho 1\n```\n\n";

  @Test
  void theSpansOfTheFirstSentenceAreExpected() {
    assertEquals(
        List.of(
            new Example("sh", "echo 1\n", List.of()),
            new Example("sh", "echo 1\n", List.of("1.0", "may: 2")),
            new Example("sh", "echo 1\n", List.of())),
        Example.of(
            BLOCK
                + BLOCK
                + "prints `1.0`, then `may: 2`. It is usually not `3`.\n\n"
                + BLOCK
                + "writes `4`.\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "usually prints `1`.",
        "This may print `1`.",
        "Prints `1`.",
        "prints `1`, then mostly `2`.",
        "prints a number."
      })
  void anOutputThatCannotBeCheckedIsRejected(String paragraph) {
    assertThrows(IllegalArgumentException.class, () -> Example.of(BLOCK + paragraph));
    assertEquals(List.of(), Example.of(BLOCK.replace("```sh", "```sh manual") + paragraph));
  }

  @Test
  void everyOutputInTheManualCanBeChecked() throws IOException {
    for (Path page : ManualExamplesTest.pages()) {
      String text = Files.readString(page);
      assertDoesNotThrow(() -> Example.of(text), page.toString());
    }
  }
}
