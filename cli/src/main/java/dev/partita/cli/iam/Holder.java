package dev.partita.cli.iam;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name either a user or a role. */
final class Holder {
  @Option(names = "--user", paramLabel = "USER", required = true, description = "A user.")
  private @Nullable String user;

  @Option(names = "--role", paramLabel = "ROLE", required = true, description = "A role.")
  private @Nullable String role;

  /** The member that names it, in a map to which the caller adds more. */
  Map<String, Object> members() {
    Map<String, Object> members = new LinkedHashMap<>();
    if (user != null) {
      members.put("UserName", user);
    }
    if (role != null) {
      members.put("RoleName", role);
    }
    return members;
  }
}
