package dev.partita.cli.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class LogProviderTest {
  @Test
  void usersTextForgesNoLine() {
    String text = "{}\u001b[31m\nforged";
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      new LogProvider()
          .getLoggerFactory()
          .getLogger("test")
          .warn("alarm {}", text, new IOException("outer", new IOException(text)));
    } finally {
      System.setErr(before);
    }
    String printed = log.toString(UTF_8);
    assertTrue(printed.contains("alarm {}\\u001b[31m\\nforged"), printed);
    assertTrue(printed.contains("\n\tat dev.partita.cli.logging.LogProviderTest"), printed);
    assertTrue(printed.contains("\nCaused by: java.io.IOException: {}\\u001b"), printed);
    assertFalse(printed.contains("\u001b") || printed.contains("\nforged"), printed);
  }
}
