package dev.partita.cli.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessArgumentsTest {
  @Test
  void statementsThatLookAlikeInAsciiAreRecoveredInOrder() throws IOException {
    byte[] commandLine = "java\0sql\0-c\0Café\0-cplain\0--command=Cafè\0".getBytes(UTF_8);
    String damaged = new String("Café".getBytes(UTF_8), US_ASCII);
    assertEquals(
        List.of("Café", "plain", "Cafè"),
        ProcessArguments.recover(List.of(damaged, "plain", damaged), commandLine, US_ASCII, UTF_8));
  }

  @Test
  void bytesOfAnotherEncodingNeedItsName() throws IOException {
    byte[] bytes = "Café".getBytes(ISO_8859_1);
    List<String> damaged = List.of(new String(bytes, UTF_8));
    assertThrows(IOException.class, () -> ProcessArguments.recover(damaged, bytes, UTF_8, UTF_8));
    assertEquals(List.of("Café"), ProcessArguments.recover(damaged, bytes, UTF_8, ISO_8859_1));
  }

  @Test
  void anyArgumentIsRecovered() throws IOException {
    List<String> words = List.of("--filter=Zürich", "-cü", "Köln");
    List<String> damaged =
        words.stream().map(one -> new String(one.getBytes(UTF_8), US_ASCII)).toList();
    byte[] commandLine = ("java\0" + String.join("\0", words)).getBytes(UTF_8);
    assertEquals(words, ProcessArguments.recover(damaged, commandLine, US_ASCII, UTF_8));
  }
}
