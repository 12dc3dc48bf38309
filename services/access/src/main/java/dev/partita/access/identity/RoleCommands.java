package dev.partita.access.identity;

import dev.partita.iam.PolicyKind;
import java.util.Map;

/** The commands on roles. */
final class RoleCommands {
  static final int ROLES_MAX = 1000;
  private static final int HOUR = 3600;
  private static final String TRUST = "TrustPolicy";
  private static final String SECONDS = "MaxSessionSeconds";

  private RoleCommands() {}

  static void addTo(Map<String, Command> commands, StoredPolicies stored) {
    commands.put(
        "create-role", Command.changing(RoleCommands::create, "RoleName", TRUST, SECONDS, "Tags"));
    commands.put(
        "update-role", Command.changing(RoleCommands::update, "RoleName", TRUST, SECONDS, "Tags"));
    commands.put(
        "delete-role",
        Command.changing((edit, members) -> delete(edit, members, stored), "RoleName"));
    commands.put("list-roles", Command.reading((edit, _) -> list(edit)));
  }

  private static Map<String, Object> create(Edit edit, Members members) throws CommandException {
    Role role =
        new Role(
            edit.newProfile(members.name("RoleName"), "AROA").withTags(members.tags()),
            trust(members),
            members.number(SECONDS, HOUR, 12 * HOUR, HOUR));
    edit.create(role, ROLES_MAX);
    return saved(edit, role, members);
  }

  private static Map<String, Object> update(Edit edit, Members members) throws CommandException {
    Role role = edit.role(members);
    Role next =
        new Role(
            role.profile().withTags(members.tags()),
            members.has(TRUST) ? trust(members) : role.trustPolicy(),
            members.number(SECONDS, HOUR, 12 * HOUR, role.sessionSecondsMax()));
    edit.put(next);
    return saved(edit, next, members);
  }

  private static Map<String, Object> saved(Edit edit, Role role, Members members) {
    return members.has(TRUST)
        ? PolicyCommands.warned(describe(edit, role), PolicyKind.TRUST, role.trustPolicy())
        : describe(edit, role);
  }

  private static String trust(Members members) throws CommandException {
    return PolicyCommands.document(PolicyKind.TRUST, members.text(TRUST));
  }

  private static Map<String, Object> delete(Edit edit, Members members, StoredPolicies stored)
      throws CommandException {
    Role role = edit.role(members);
    String revocation =
        "To stop new sessions now, run 'partita iam roles update "
            + role.profile().name()
            + " --trust FILE'; to stop current ones, attach a policy that denies everything";
    stored.checkDeletion(edit, "role", role.profile(), revocation);
    edit.delete(role);
    return Members.object();
  }

  private static Map<String, Object> list(Edit edit) {
    return Members.object(
        "Roles", edit.before().all(Role.class).stream().map(role -> describe(edit, role)).toList());
  }

  static Map<String, Object> describe(Edit edit, Role role) {
    Map<String, Object> members = edit.describe("Role", role.profile());
    members.put(TRUST, role.trustPolicy());
    members.put(SECONDS, role.sessionSecondsMax());
    return members;
  }
}
