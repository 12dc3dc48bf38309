package dev.partita.access.identity;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state that one command reads, and the changes that it makes. For one thread. */
public final class Edit {
  private static final long BYTES_MAX = 16 << 20;

  private final Identities before;
  private final KeyRing ring;
  private final String account;
  private final long nowMillis;
  private final Map<String, byte @Nullable []> changes = new HashMap<>();

  /** Begins a command on {@code before}. */
  public Edit(Identities before, KeyRing ring, String account, long nowMillis) {
    this.before = before;
    this.ring = ring;
    this.account = account;
    this.nowMillis = nowMillis;
  }

  /** The state before the command. */
  public Identities before() {
    return before;
  }

  KeyRing ring() {
    return ring;
  }

  String account() {
    return account;
  }

  long nowMillis() {
    return nowMillis;
  }

  /** The records to write; null deletes one. */
  public Map<String, byte @Nullable []> changes() {
    return changes;
  }

  /** The user that the member UserName names. */
  public User user(Members members) throws CommandException {
    String name = members.name("UserName");
    User user = before.user(name);
    if (user == null) {
      throw CommandException.missing("user", name);
    }
    return user;
  }

  /** The role that the member RoleName names. */
  public Role role(Members members) throws CommandException {
    String name = members.name("RoleName");
    Role role = before.role(name);
    if (role == null) {
      throw CommandException.missing("role", name);
    }
    return role;
  }

  /** Whether the command is about a user and not a role; it must name exactly one. */
  public static boolean namesUser(Members members) throws CommandException {
    if (members.has("UserName") == members.has("RoleName")) {
      throw CommandException.invalid("give either UserName or RoleName");
    }
    return members.has("UserName");
  }

  /** Adds a record of which there may be {@code countMax}. */
  void create(StoredRecord record, int countMax) throws CommandException {
    String name = record.recordName();
    if (before.source().containsKey(name)) {
      throw CommandException.conflict(name.replace('/', ' ') + " already exists");
    }
    String prefix = name.substring(0, name.indexOf('/') + 1);
    if (before.source().keySet().stream().filter(key -> key.startsWith(prefix)).count()
        >= countMax) {
      throw CommandException.conflict(
          "failed to create " + name.replace('/', ' ') + ": the limit is " + countMax);
    }
    put(record);
  }

  /** Replaces a record. A change that does not grow it always fits, so revocations do. */
  void put(StoredRecord record) throws CommandException {
    byte[] bytes = record.encode();
    byte[] old = before.source().get(record.recordName());
    int growth = bytes.length - (old == null ? 0 : old.length);
    if (growth > 0
        && growth + before.source().values().stream().mapToLong(each -> each.length).sum()
            > BYTES_MAX) {
      throw CommandException.conflict("users, roles and policies are limited to 16 MiB in total");
    }
    force(record);
  }

  /** Writes a record whatever the limits. */
  void force(StoredRecord record) {
    changes.put(record.recordName(), record.encode());
  }

  void delete(StoredRecord record) {
    changes.put(record.recordName(), null);
  }

  Profile newProfile(String name, String idPrefix) {
    return new Profile(name, RandomText.id(idPrefix), nowMillis, Map.of(), List.of());
  }

  /** The JSON members of a profile. {@code kind} is User or Role. */
  Map<String, Object> describe(String kind, Profile profile) {
    String arn = "arn:aws:iam::" + account + ":";
    return Members.object(
        kind + "Name",
        profile.name(),
        "Arn",
        kind.equals("User") && profile.name().equals(User.ADMINISTRATOR)
            ? arn + "root"
            : arn + kind.toLowerCase(Locale.ROOT) + "/" + profile.name(),
        kind + "Id",
        profile.id(),
        "Tags",
        profile.tags(),
        "Policies",
        profile.policies(),
        "Created",
        time(profile.createdMillis()));
  }

  /** A time in ISO 8601, to the second. */
  public static String time(long millis) {
    return Instant.ofEpochSecond(millis / 1000).toString();
  }
}
