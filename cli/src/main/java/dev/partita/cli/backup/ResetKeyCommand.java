package dev.partita.cli.backup;

import dev.partita.cli.options.Surroundings;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code partita backup reset-key}. */
@Command(
    name = "reset-key",
    description = "Lets new archives use another key file, or none. Old ones keep their key.")
final class ResetKeyCommand extends BackupSubcommand {
  ResetKeyCommand(Map<String, String> environment, Surroundings surroundings) {
    super(environment, surroundings);
  }

  @Override
  void run(BackupSession session) throws IOException, InterruptedException {
    session.forEach(session.regions(), ResetKeyCommand::reset);
  }

  private static void reset(BackupSession session) throws IOException {
    session.admin().post("backup/reset-key", Map.of());
    session.print("new archives use archive-key-file, and are not encrypted if it is unset");
  }
}
