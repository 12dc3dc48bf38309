package dev.partita.access.identity;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Names what a command changes, for the audit log. The names come from the records and not from the
 * request, where a client may have put a secret by mistake.
 */
public final class ChangedNames {
  private ChangedNames() {}

  /** Such as {@code user/shop}, {@code policy/orders} and {@code access-key/AKIA...}. */
  public static List<String> of(Edit edit) {
    Set<String> names = new LinkedHashSet<>();
    for (Map.Entry<String, byte @Nullable []> change : new TreeMap<>(edit.changes()).entrySet()) {
      String recordName = change.getKey();
      StoredRecord before = decode(recordName, edit.before().source().get(recordName));
      StoredRecord after = decode(recordName, change.getValue());
      StoredRecord latest = after == null ? before : after;
      if (latest != null) {
        names.add(name(latest));
      }
      addDifferences(names, parts(before), parts(after));
      addDifferences(names, parts(after), parts(before));
    }
    return List.copyOf(names);
  }

  private static @Nullable StoredRecord decode(String recordName, byte @Nullable [] bytes) {
    return bytes == null ? null : StoredRecord.decode(recordName, bytes);
  }

  private static String name(StoredRecord record) {
    return switch (record) {
      case Setup setup -> "mode/" + setup.mode().text();
      case User user -> User.PREFIX + user.profile().name();
      case Role role -> Role.PREFIX + role.profile().name();
      case NamedPolicy policy -> NamedPolicy.PREFIX + policy.name();
      case MetricsToken token -> "metrics-token/" + token.name();
    };
  }

  /** The keys and attached policies of a user or role, and whether each is active. */
  private static Map<String, Boolean> parts(@Nullable StoredRecord record) {
    Map<String, Boolean> parts = new LinkedHashMap<>();
    List<String> policies = List.of();
    if (record instanceof User user) {
      user.keys().forEach(key -> parts.put("access-key/" + key.id(), key.active()));
      policies = user.profile().policies();
    } else if (record instanceof Role role) {
      policies = role.profile().policies();
    }
    policies.forEach(policy -> parts.put(NamedPolicy.PREFIX + policy, true));
    return parts;
  }

  private static void addDifferences(
      Set<String> names, Map<String, Boolean> parts, Map<String, Boolean> others) {
    parts.forEach((name, active) -> {
      if (!Objects.equals(active, others.get(name))) {
        names.add(name);
      }
    });
  }
}
