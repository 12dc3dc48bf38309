package dev.partita.cli.iam;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita iam roles}. */
@Command(
    name = "roles",
    description = "Roles, which users assume through STS.",
    synopsisSubcommandLabel = "COMMAND")
final class RolesCommand extends IamGroup {
  private static final String NAME = "RoleName";
  private static final String TRUST_HELP = "The trust policy: who may assume the role.";
  private static final String SESSION_HELP = "The longest session.";

  @Command(name = "create", description = "Creates a role without policies.")
  int create(
      @Parameters(paramLabel = "ROLE") String role,
      @Option(names = "--trust", required = true, paramLabel = "FILE", description = TRUST_HELP)
          Path trust,
      @Option(names = "--max-session", paramLabel = "SECONDS", description = SESSION_HELP)
          @Nullable Integer seconds,
      @Option(names = "--tag", paramLabel = "KEY=VALUE", description = TAG_HELP)
          @Nullable Map<String, String> tags) {
    return put("create-role", role, trust, seconds, tags);
  }

  @Command(name = "update", description = "Replaces what the options name.")
  int update(
      @Parameters(paramLabel = "ROLE") String role,
      @Option(names = "--trust", paramLabel = "FILE", description = TRUST_HELP)
          @Nullable Path trust,
      @Option(names = "--max-session", paramLabel = "SECONDS", description = SESSION_HELP)
          @Nullable Integer seconds,
      @Option(names = "--tag", paramLabel = "KEY=VALUE", description = TAG_HELP)
          @Nullable Map<String, String> tags) {
    return put("update-role", role, trust, seconds, tags);
  }

  private int put(
      String name,
      String role,
      @Nullable Path trust,
      @Nullable Integer seconds,
      @Nullable Map<String, String> tags) {
    return run(session -> {
      Map<String, Object> members = new LinkedHashMap<>(Map.of(NAME, role));
      if (trust != null) {
        members.put("TrustPolicy", IamSession.document(trust));
      }
      if (seconds != null) {
        members.put("MaxSessionSeconds", seconds);
      }
      if (tags != null) {
        members.put("Tags", tags);
      }
      return session.show(session.change(name, members));
    });
  }

  @Command(name = "list", description = "Lists the roles; --json includes the trust policies.")
  int list() {
    return run(session ->
        session.list(
            session.ask("list-roles", Map.of()),
            "Roles",
            NAME,
            "Arn",
            "MaxSessionSeconds",
            "Policies",
            "Tags"));
  }

  @Command(name = "delete", description = "Deletes a role and ends its sessions.")
  int delete(@Parameters(paramLabel = "ROLE") String role) {
    return change("delete-role", Map.of(NAME, role));
  }
}
