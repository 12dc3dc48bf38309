package dev.partita.cli.iam;

import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita iam keys}. */
@Command(
    name = "keys",
    description = "Access keys; a user has at most two.",
    synopsisSubcommandLabel = "COMMAND")
final class KeysCommand extends IamGroup {
  private static final String ID = "AccessKeyId";
  private static final String OUTPUT_HELP = "Writes the key to this new file, with mode 0600.";

  @Command(
      name = "create",
      description = "Creates a key and prints it once, as an AWS credentials file.")
  int create(
      @Parameters(paramLabel = "USER") String user,
      @Option(names = "--output", paramLabel = "FILE", description = OUTPUT_HELP)
          @Nullable Path output) {
    return issue("create-key", user, output);
  }

  @Command(
      name = "rotate",
      description = "Creates a key like create. The previous one works until it is disabled.")
  int rotate(
      @Parameters(paramLabel = "USER") String user,
      @Option(names = "--output", paramLabel = "FILE", description = OUTPUT_HELP)
          @Nullable Path output) {
    return issue("rotate-key", user, output);
  }

  private int issue(String name, String user, @Nullable Path output) {
    return run(session -> {
      JsonTree key =
          session.secret(name, Map.of("UserName", user), output, KeysCommand::credentialsFile);
      JsonTree previous = key.get("PreviousAccessKeyId");
      if (previous.isThere()) {
        session.note(
            "when all clients use the new key: partita iam keys disable " + previous.text());
      }
      return 0;
    });
  }

  private static String credentialsFile(JsonTree key) {
    return "[default]\naws_access_key_id = %s\naws_secret_access_key = %s\n"
        .formatted(
            Printable.line(key.get(ID).text()), Printable.line(key.get("SecretAccessKey").text()));
  }

  @Command(name = "list", description = "Lists keys, and when this node last saw each.")
  int list(
      @Parameters(arity = "0..1", paramLabel = "USER", description = "Default: all users.")
          @Nullable String user) {
    Map<String, String> members = user == null ? Map.of() : Map.of("UserName", user);
    return run(session ->
        session.list(
            session.ask("list-keys", members),
            "AccessKeys",
            "UserName",
            ID,
            "Status",
            "Created",
            "LastUsed"));
  }

  @Command(name = "disable", description = "Refuses a key.")
  int disable(@Parameters(paramLabel = "KEY_ID") String id) {
    return change("disable-key", Map.of(ID, id));
  }

  @Command(name = "enable", description = "Accepts a disabled key again.")
  int enable(@Parameters(paramLabel = "KEY_ID") String id) {
    return change("enable-key", Map.of(ID, id));
  }

  @Command(name = "delete", description = "Deletes a key.")
  int delete(@Parameters(paramLabel = "KEY_ID") String id) {
    return change("delete-key", Map.of(ID, id));
  }
}
