package dev.partita.cli.backup;

import dev.partita.cli.options.Surroundings;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita backup rotate-key}. */
@Command(
    name = "rotate-key",
    description = "Switches all archives to the last key of the server's key file.")
final class RotateKeyCommand extends BackupSubcommand {
  @Parameters(paramLabel = "KEY-ID", description = "The id of that key, as create-key printed it.")
  String keyId = "";

  RotateKeyCommand(Map<String, String> environment, Surroundings surroundings) {
    super(environment, surroundings);
  }

  @Override
  void run(BackupSession session) throws IOException {
    JsonTree done = session.post("rotate-key", Map.of("Key", keyId));
    done.get("Notes").elements().forEach(note -> session.note(note.text()));
    long others = BackupSession.number(done, "OtherDataKeys");
    if (others > 0) {
      session.note("data keys of other databases, now readable with old and new key: " + others);
    }
    session.print(
        "rotated to key " + done.get("Key").text() + "; this database no longer needs older keys");
  }
}
