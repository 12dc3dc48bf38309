package dev.partita.triggers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProcessTextTest {
  @Test
  void argumentsAndVariablesSurviveAnAsciiLocale() throws IOException {
    List<String> pieces = List.of("ü", "😀", "'", "\"", "$(x)", "`", "\\", "%s", "\n", " ", "7");
    StringBuilder random = new StringBuilder();
    new Random(1).ints(500, 0, pieces.size()).forEach(index -> random.append(pieces.get(index)));
    String text = random + "\n";
    List<String> words = List.of("sh", "-c", "printf %s \"$0$TEXT\"", text);
    List<String> command = ProcessText.command(words, Map.of("TEXT", text), US_ASCII);
    assertTrue(command.stream().allMatch(US_ASCII.newEncoder()::canEncode));
    byte[] printed = new ProcessBuilder(command).start().getInputStream().readAllBytes();
    assertEquals(text + text, new String(printed, UTF_8));
  }
}
