package dev.partita.cli.iam;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita iam users}. */
@Command(
    name = "users",
    description = "Users, who sign with access keys.",
    synopsisSubcommandLabel = "COMMAND")
final class UsersCommand extends IamGroup {
  private static final String NAME = "UserName";

  @Command(name = "create", description = "Creates a user without keys and policies.")
  int create(
      @Parameters(paramLabel = "USER") String user,
      @Option(names = "--tag", paramLabel = "KEY=VALUE", description = TAG_HELP)
          @Nullable Map<String, String> tags) {
    return change("create-user", Map.of(NAME, user, "Tags", orNone(tags)));
  }

  @Command(name = "list", description = "Lists the users.")
  int list() {
    return run(session ->
        session.list(
            session.ask("list-users", Map.of()), "Users", NAME, "Enabled", "Policies", "Tags"));
  }

  @Command(name = "tag", description = "Replaces all tags of a user.")
  int tag(
      @Parameters(paramLabel = "USER") String user,
      @Option(names = "--tag", paramLabel = "KEY=VALUE", description = TAG_HELP)
          @Nullable Map<String, String> tags) {
    return change("update-user", Map.of(NAME, user, "Tags", orNone(tags)));
  }

  @Command(name = "disable", description = "Refuses all keys of a user.")
  int disable(@Parameters(paramLabel = "USER") String user) {
    return change("update-user", Map.of(NAME, user, "Enabled", false));
  }

  @Command(name = "enable", description = "Accepts the active keys of a user again.")
  int enable(@Parameters(paramLabel = "USER") String user) {
    return change("update-user", Map.of(NAME, user, "Enabled", true));
  }

  @Command(name = "delete", description = "Deletes a user with its keys.")
  int delete(@Parameters(paramLabel = "USER") String user) {
    return change("delete-user", Map.of(NAME, user));
  }
}
