package dev.partita.cli.iam;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code partita iam} with commands for one kind of object. */
abstract class IamGroup {
  static final String TAG_HELP = "A tag for aws:PrincipalTag; may be repeated.";

  @ParentCommand private @Nullable IamCommand parent;

  int run(IamCommand.Work work) {
    return Objects.requireNonNull(parent, "not parsed").run(work);
  }

  /** Sends a command that changes something, and shows the result. */
  int change(String name, Map<String, ?> members) {
    return run(session -> session.show(session.change(name, members)));
  }

  static Map<String, String> orNone(@Nullable Map<String, String> tags) {
    return tags == null ? Map.of() : tags;
  }
}
