package dev.partita.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the manual short. Words are counted as by {@code wc -w}, including code and tables. */
class WordBudgetsTest {
  private static final int PAGE_WORDS_MAX = 1_300;
  private static final Pattern WORD = Pattern.compile("\\S+", Pattern.UNICODE_CHARACTER_CLASS);

  private final Path root = SourceTree.root();

  private static long words(String text) {
    return WORD.matcher(text).results().count();
  }

  private void assertFits(Path path, long words, int wordsMax) {
    assertTrue(
        words <= wordsMax,
        root.relativize(path) + " has " + words + " words, but may have " + wordsMax);
  }

  private void assertPartFits(String name, int wordsMax) {
    Path part = root.resolve(name);
    List<Path> pages = SourceTree.files(part, ".md");
    assertFalse(pages.isEmpty(), name + " has no pages");
    long total = 0;
    for (Path page : pages) {
      long words = words(SourceTree.read(page));
      assertFits(page, words, PAGE_WORDS_MAX);
      total += words;
    }
    assertFits(part, total, wordsMax);
  }

  @Test
  void thePagesForUsersFit() {
    assertPartFits("docs/use", 15_000);
  }

  @Test
  void thePagesForOperatorsFit() {
    assertPartFits("docs/operate", 14_000);
  }

  @Test
  void theBenchmarksFit() {
    Path page = root.resolve("docs/reference/benchmarks.md");
    assertFits(page, words(SourceTree.read(page)), 1_800);
  }

  @Test
  void whitespaceSeparatesWords() {
    assertEquals(7, words("# Title\n\n| a-b |\t`c  d`\n"));
  }
}
