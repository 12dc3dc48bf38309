package dev.partita.access.identity;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The commands on access keys. A secret is returned once, when its key is created. */
final class KeyCommands {
  private static final int KEYS_MAX = 2;
  private static final String ID = "AccessKeyId";

  private final ToLongFunction<String> lastUse;

  KeyCommands(ToLongFunction<String> lastUse) {
    this.lastUse = lastUse;
  }

  void addTo(Map<String, Command> commands) {
    commands.put(
        "create-key",
        Command.changing((edit, members) -> add(edit, edit.user(members)), "UserName"));
    commands.put("rotate-key", Command.changing(KeyCommands::rotate, "UserName"));
    commands.put("list-keys", Command.reading(this::list, "UserName"));
    commands.put(
        "disable-key",
        Command.changing((edit, members) -> activate(edit, members, /* active= */ false), ID));
    commands.put(
        "enable-key",
        Command.changing((edit, members) -> activate(edit, members, /* active= */ true), ID));
    commands.put("delete-key", Command.changing(KeyCommands::delete, ID));
  }

  private static Map<String, Object> add(Edit edit, User user)
      throws CommandException, IOException {
    if (user.keys().size() >= KEYS_MAX) {
      throw CommandException.conflict(
          "user %s already has two access keys; delete one, or disable one and rotate"
              .formatted(user.profile().name()));
    }
    KeyPair pair = KeyPair.random();
    AccessKey key = AccessKey.seal(pair, edit.ring(), edit.nowMillis());
    edit.put(user.withKeys(Stream.concat(user.keys().stream(), Stream.of(key)).toList()));
    Map<String, Object> members = describe(edit, user, key);
    members.put("SecretAccessKey", pair.secret());
    return members;
  }

  /** Adds a key and keeps the active one, so that clients can switch without a gap. */
  private static Map<String, Object> rotate(Edit edit, Members members)
      throws CommandException, IOException {
    User user = edit.user(members);
    List<AccessKey> active = user.keys().stream().filter(AccessKey::active).toList();
    Map<String, Object> created = add(edit, user.withKeys(active));
    if (!active.isEmpty()) {
      created.put("PreviousAccessKeyId", active.getFirst().id());
    }
    return created;
  }

  private static Map<String, Object> activate(Edit edit, Members members, boolean active)
      throws CommandException {
    String id = members.text(ID);
    User user = owner(edit, id);
    AccessKey key = Objects.requireNonNull(user.key(id));
    AccessKey next = new AccessKey(id, key.sealedSecret(), active, key.createdMillis());
    replaceKeys(
        edit, user, user.keys().stream().map(each -> each.id().equals(id) ? next : each).toList());
    return describe(edit, user, next);
  }

  private static Map<String, Object> delete(Edit edit, Members members) throws CommandException {
    String id = members.text(ID);
    User user = owner(edit, id);
    replaceKeys(edit, user, user.keys().stream().filter(key -> !key.id().equals(id)).toList());
    return Members.object();
  }

  private static void replaceKeys(Edit edit, User user, List<AccessKey> keys)
      throws CommandException {
    if (user.isAdministrator() && keys.stream().noneMatch(AccessKey::active)) {
      throw CommandException.conflict(
          "this is the administrator's last active key; rotate it first");
    }
    edit.put(user.withKeys(keys));
  }

  /** The error does not repeat the id, which may be a secret given by mistake. */
  private static User owner(Edit edit, String id) throws CommandException {
    User user = edit.before().owner(id);
    if (user == null) {
      throw CommandException.missing("access key", "with this id");
    }
    return user;
  }

  private Map<String, Object> list(Edit edit, Members members) throws CommandException {
    List<Map<String, Object>> keys = new ArrayList<>();
    for (User user :
        members.has("UserName") ? List.of(edit.user(members)) : edit.before().all(User.class)) {
      for (AccessKey key : user.keys()) {
        Map<String, Object> described = describe(edit, user, key);
        long used = lastUse.applyAsLong(key.id());
        if (used > 0) {
          described.put("LastUsed", Edit.time(used));
        }
        keys.add(described);
      }
    }
    return Members.object("AccessKeys", keys);
  }

  private static Map<String, Object> describe(Edit edit, User user, AccessKey key) {
    String status = key.active() ? "Active" : "Inactive";
    return Members.object(
        "UserName",
        user.profile().name(),
        ID,
        key.id(),
        "Status",
        edit.ring().hasKeyOf(key.sealedSecret()) ? status : "Unreadable",
        "Created",
        Edit.time(key.createdMillis()));
  }
}
