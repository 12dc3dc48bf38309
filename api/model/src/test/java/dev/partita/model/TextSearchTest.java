package dev.partita.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

class TextSearchTest {
  @Test
  void agreesWithStringsWhateverTheTexts() {
    Random random = new Random(7);
    for (int round = 0; round < 200_000; round++) {
      String text = text(random, 40);
      String part = text(random, 8);
      assertEquals(text.contains(part), TextSearch.contains(text, part), () -> text + " / " + part);
    }
  }

  /** Creates a text from few letters, so that the beginning of the part occurs often. */
  private static String text(Random random, int lengthMax) {
    int length = random.nextInt(lengthMax + 1);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append(random.nextInt(8) == 0 ? 'b' : 'a');
    }
    return text.toString();
  }

  /** Compared character by character, these would need 10^10 steps each. */
  @Test
  void textsMadeToBeSlowAreNot() {
    String text = "a".repeat(400_000);
    String half = "a".repeat(200_000);
    assertFalse(TextSearch.contains(text, half + "b"));
    assertFalse(TextSearch.contains(text, "b" + half));
    assertFalse(TextSearch.contains(text, half + "b" + half));
    assertTrue(TextSearch.contains(text + "b", half + "b"));
  }
}
