package dev.partita.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps the manual short. Words are counted as by {@code wc -w}, including code. The bars and rules
 * of tables do not count, so that packing a table into sentences saves nothing.
 */
class WordBudgetsTest {
  /** The size of the manual at commit 83ae24bc. */
  private static final int MANUAL_WORDS_MAX = 122_896;

  private static final int PAGE_WORDS_MAX = 1_300;
  private static final Pattern WORD = Pattern.compile("\\S+", Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern TABLE_RULE = Pattern.compile("(?m)^ *\\|(?: *:?-+:? *\\|)+ *$");

  private final Path root = SourceTree.root();

  private static long words(String text) {
    return WORD.matcher(TABLE_RULE.matcher(text).replaceAll(""))
        .results()
        .filter(word -> !word.group().equals("|"))
        .count();
  }

  private List<Path> pages(String folder) {
    List<Path> pages = SourceTree.files(root.resolve(folder), ".md");
    assertFalse(pages.isEmpty(), folder + " has no pages");
    return pages;
  }

  private static void assertFits(String name, long words, int wordsMax) {
    assertTrue(words <= wordsMax, name + " has " + words + " words, but may have " + wordsMax);
  }

  @Test
  void allPagesTogetherFit() throws IOException {
    List<Path> pages = new ArrayList<>(pages("docs"));
    try (Stream<Path> topLevel = Files.list(root)) {
      topLevel.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
    }
    long total = pages.stream().map(SourceTree::read).mapToLong(WordBudgetsTest::words).sum();
    assertFits("the manual", total, MANUAL_WORDS_MAX);
  }

  @Test
  void eachPageForUsersAndOperatorsFits() {
    for (String folder : List.of("docs/use", "docs/operate")) {
      for (Path page : pages(folder)) {
        assertFits(root.relativize(page).toString(), words(SourceTree.read(page)), PAGE_WORDS_MAX);
      }
    }
  }

  @Test
  void whitespaceSeparatesWords() {
    assertEquals(5, words("# Title\n\na-b\t`c  d`\n"));
  }

  @Test
  void onlyTheCellsOfATableCount() {
    assertEquals(4, words("| a | b |\n|---|:-:|\n  | --- | --- |\n| c | `d\\|e` |\n"));
  }
}
