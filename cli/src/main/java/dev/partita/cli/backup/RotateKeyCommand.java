package dev.partita.cli.backup;

import dev.partita.cli.options.Surroundings;
import dev.partita.server.admin.response.BackupResponses.KeyRotation;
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
  void run(BackupSession session) throws IOException, InterruptedException {
    session.forEach(session.regions(), this::rotate);
  }

  private void rotate(BackupSession session) throws IOException {
    KeyRotation done =
        session.admin().post("backup/rotate-key", Map.of("Key", keyId), KeyRotation.class);
    done.notes().forEach(session::note);
    long others = done.otherDataKeys();
    if (others > 0) {
      session.note("data keys of other databases, now readable with old and new key: " + others);
    }
    session.print("rotated to key " + done.key() + "; this database no longer needs older keys");
  }
}
