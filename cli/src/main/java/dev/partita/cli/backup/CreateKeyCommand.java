package dev.partita.cli.backup;

import dev.partita.backup.encryption.KeyFile;
import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita backup create-key}. */
@Command(
    name = "create-key",
    description = "Creates a file for --archive-key-file. Needs no server.")
final class CreateKeyCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", description = "The key file; never overwritten.")
  Path file = Path.of("");

  @Option(names = "--add", description = "Append a key to an existing file, for rotate-key.")
  boolean add;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    CommandLine command = Objects.requireNonNull(spec).commandLine();
    try {
      String id = add ? KeyFile.add(file) : KeyFile.create(file);
      command.getOut().println(Printable.line("wrote key " + id + " to " + file));
      command
          .getOut()
          .println("Keep a copy on another machine: backups cannot be restored without it.");
      return 0;
    } catch (IOException failed) {
      command.getErr().println(Printable.line("partita backup: " + explain(failed)));
      return 1;
    }
  }

  private String explain(IOException failure) {
    return switch (failure) {
      case FileAlreadyExistsException _ -> file + " exists; --add appends a key to it";
      case NoSuchFileException _ -> "the directory of " + file + " does not exist";
      case AccessDeniedException _ -> "no permission to write " + file;
      default -> String.valueOf(failure.getMessage());
    };
  }
}
