package dev.partita.access.identity;

import java.util.List;
import java.util.Map;

/** The commands on users. */
final class UserCommands {
  static final int USERS_MAX = 5000;

  private UserCommands() {}

  static void addTo(Map<String, Command> commands, StoredPolicies stored) {
    commands.put("create-user", Command.changing(UserCommands::create, "UserName", "Tags"));
    commands.put(
        "update-user", Command.changing(UserCommands::update, "UserName", "Tags", "Enabled"));
    commands.put(
        "delete-user",
        Command.changing((edit, members) -> delete(edit, members, stored), "UserName"));
    commands.put("list-users", Command.reading((edit, _) -> list(edit)));
  }

  private static Map<String, Object> create(Edit edit, Members members) throws CommandException {
    String name = members.name("UserName");
    if (name.equalsIgnoreCase(User.ADMINISTRATOR)) {
      throw CommandException.conflict("the user name " + User.ADMINISTRATOR + " is reserved");
    }
    User user =
        new User(
            edit.newProfile(name, "AIDA").withTags(members.tags()), /* enabled= */ true, List.of());
    edit.create(user, USERS_MAX);
    return describe(edit, user);
  }

  private static Map<String, Object> update(Edit edit, Members members) throws CommandException {
    User user = ordinary(edit, members);
    User next =
        new User(
            user.profile().withTags(members.tags()),
            members.bool("Enabled", user.enabled()),
            user.keys());
    edit.put(next);
    return describe(edit, next);
  }

  private static Map<String, Object> delete(Edit edit, Members members, StoredPolicies stored)
      throws CommandException {
    User user = ordinary(edit, members);
    String revocation =
        "To revoke its access now, run 'partita iam users disable %s'"
            .formatted(user.profile().name());
    stored.checkDeletion(edit, "user", user.profile(), revocation);
    edit.delete(user);
    return Members.object();
  }

  private static Map<String, Object> list(Edit edit) {
    return Members.object(
        "Users", edit.before().all(User.class).stream().map(user -> describe(edit, user)).toList());
  }

  /** The user that the command names, unless it is the administrator. */
  static User ordinary(Edit edit, Members members) throws CommandException {
    User user = edit.user(members);
    if (user.isAdministrator()) {
      throw CommandException.conflict("only the keys of the administrator can be changed");
    }
    return user;
  }

  static Map<String, Object> describe(Edit edit, User user) {
    Map<String, Object> members = edit.describe("User", user.profile());
    members.put("Enabled", user.enabled());
    return members;
  }
}
