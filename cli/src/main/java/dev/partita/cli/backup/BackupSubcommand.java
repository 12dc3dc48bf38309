package dev.partita.cli.backup;

import dev.partita.cli.options.ServerOptions;
import dev.partita.cli.options.Surroundings;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options and error handling that all backup commands share. */
abstract class BackupSubcommand implements Callable<Integer> {
  private final Surroundings surroundings;
  @Mixin private final ServerOptions server;
  @Spec private @Nullable CommandSpec spec;

  BackupSubcommand(Map<String, String> environment, Surroundings surroundings) {
    this.server = new ServerOptions(environment);
    this.surroundings = surroundings;
  }

  abstract void run(BackupSession session) throws IOException, InterruptedException;

  CommandLine.ParameterException wrongOptions(String message) {
    return new CommandLine.ParameterException(Objects.requireNonNull(spec).commandLine(), message);
  }

  @Override
  public Integer call() throws InterruptedException {
    BackupSession session;
    try {
      session =
          new BackupSession(
              server.read(),
              Objects.requireNonNull(spec).commandLine(),
              surroundings.terminalError());
    } catch (IllegalArgumentException invalid) {
      throw wrongOptions(String.valueOf(invalid.getMessage()));
    }
    try {
      if (!spec.commandLine().getParseResult().hasMatchedOption("--endpoint")) {
        session.nameServer();
      }
      run(session);
    } catch (IOException failed) {
      session.fail(String.valueOf(failed.getMessage()));
    }
    session.progress().clear();
    return session.exitCode();
  }
}
