package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.cluster.PeerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PeerMessageTest {
  @Test
  void theFormatsPageListsEveryKindWithItsNumber() throws IOException {
    String page = Files.readString(Path.of("../docs/internals/formats.md"));
    String section = page.substring(page.indexOf("| kind | `PeerMessage` |"));
    assertEquals(
        Arrays.stream(PeerMessage.values()).map(each -> each.kind() + " " + each).toList(),
        Pattern.compile("(?m)^\\| (\\d+) \\| `([A-Z_]+)` \\|")
            .matcher(section.substring(0, section.indexOf("\n\n")))
            .results()
            .map(row -> row.group(1) + " " + row.group(2))
            .toList());
  }

  @Test
  void noNumberIsUsedTwice() {
    assertEquals(
        PeerMessage.values().length,
        Arrays.stream(PeerMessage.values()).mapToInt(PeerMessage::kind).distinct().count());
  }
}
