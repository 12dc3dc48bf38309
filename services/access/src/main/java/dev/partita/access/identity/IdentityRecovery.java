package dev.partita.access.identity;

import dev.partita.iam.Policy;
import dev.partita.iam.PolicyKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds the identities of a lost database to those of this one. It changes nothing that exists, so
 * it takes no right away and can be repeated. Each user and role appears with all its policies or
 * not at all. For one thread and one run.
 */
public final class IdentityRecovery {
  /** Runs {@link ArchivedIdentities#CREATE}. */
  public interface Creator {
    void create(Map<String, String> members) throws CommandException;
  }

  private final Identities lost;
  private final Identities present;
  private final List<String> oldPlaces;
  private final Creator creator;
  private final Set<String> usable = new HashSet<>();
  private final List<String> restored = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @param oldPlaces the lost database's region and account, unless this server has them. A Deny
   *     that names one would no longer match
   */
  public IdentityRecovery(
      Identities lost, Identities present, List<String> oldPlaces, Creator creator) {
    this.lost = lost;
    this.present = present;
    this.oldPlaces = oldPlaces;
    this.creator = creator;
  }

  /** Creates what is missing. Stops at the first failure of the creator. */
  public void run() throws CommandException {
    for (NamedPolicy policy : lost.all(NamedPolicy.class)) {
      restore("policy " + policy.name(), policy, oldPlace(policy.document()));
    }
    for (User user : lost.all(User.class)) {
      if (user.isAdministrator()) {
        notes.add("the administrator's old access keys are not restored");
      } else {
        restore("user " + user.profile().name(), user, missingPolicy(user.profile()));
        nameKeys(user);
      }
    }
    for (Role role : lost.all(Role.class)) {
      restore(
          "role " + role.profile().name(),
          role,
          missingPolicy(role.profile())
              .or(() -> oldPlace(role.trustPolicy()))
              .or(() -> trustedStranger(role)));
    }
    for (MetricsToken token : lost.all(MetricsToken.class)) {
      if (counterpart(token) == null) {
        leftOut.add(
            "metrics token %1$s. Run 'partita iam tokens create %1$s'".formatted(token.name()));
      }
    }
    lost.source().keySet().stream()
        .filter(name -> lost.find("", name) == null)
        .forEach(name -> leftOut.add(name + ": it needs a later version"));
    if (lost.mode().compareTo(present.mode()) > 0) {
      leftOut.add(
          "the mode of access control. Run 'partita iam mode %s'".formatted(lost.mode().text()));
    }
  }

  private void restore(String label, StoredRecord record, Optional<String> obstacle)
      throws CommandException {
    StoredRecord existing = counterpart(record);
    if (differs(record)) {
      leftOut.add(label + ": a different one exists. Delete it to get the archived one");
    } else if (existing != null) {
      usable.add(record.recordName());
      if (!id(existing).equals(id(record))) {
        notes.add(label + " exists with another id; aws:userid was " + id(record));
      }
    } else if (obstacle.isPresent()) {
      leftOut.add(label + ": " + obstacle.get());
    } else {
      creator.create(
          Map.of("Name", record.recordName(), "Record", ArchivedIdentities.encode(record)));
      usable.add(record.recordName());
      restored.add(label);
    }
  }

  private @Nullable StoredRecord counterpart(StoredRecord record) {
    return present.find("", record.recordName());
  }

  private boolean differs(StoredRecord record) {
    StoredRecord existing = counterpart(record);
    return existing != null && !definition(existing).equals(definition(record));
  }

  /** What an operator chooses: no ids, times or keys. */
  private static List<?> definition(StoredRecord record) {
    return switch (record) {
      case User(Profile profile, boolean enabled, var _) ->
          List.of(profile.name(), profile.tags(), profile.policies(), enabled);
      case Role(Profile profile, String trust, int seconds) ->
          List.of(profile.name(), profile.tags(), profile.policies(), trust, seconds);
      case NamedPolicy _, Setup _, MetricsToken _ -> List.of(ArchivedIdentities.encode(record));
    };
  }

  private static String id(StoredRecord record) {
    return switch (record) {
      case User user -> user.profile().id();
      case Role role -> role.profile().id();
      case NamedPolicy _, Setup _, MetricsToken _ -> "";
    };
  }

  private Optional<String> oldPlace(String document) {
    return oldPlaces.stream()
        .filter(document::contains)
        .findFirst()
        .map(place -> "it names " + place + ", which is not this server's region or account");
  }

  private Optional<String> missingPolicy(Profile profile) {
    return profile.policies().stream()
        .filter(name -> !usable.contains(StoredRecord.recordName(NamedPolicy.PREFIX, name)))
        .findFirst()
        .map(name -> "it needs policy " + name);
  }

  /** A trust policy alone would admit whoever has taken a trusted name. */
  private Optional<String> trustedStranger(Role role) {
    for (String arn : Policy.stored(PolicyKind.TRUST, "", role.trustPolicy()).principals()) {
      String[] path = arn.substring(arn.lastIndexOf(':') + 1).split("/", -1);
      String kind = path[0].equals("user") ? "user" : "role";
      if (path.length > 1 && present.find(kind + "/", path[1]) != null) {
        StoredRecord trusted = lost.find(kind + "/", path[1]);
        if (trusted == null || differs(trusted)) {
          return Optional.of(
              "it trusts %s %s, which is a different one here".formatted(kind, path[1]));
        }
      }
    }
    return Optional.empty();
  }

  /** A key is an omission if it worked, and until its user has a new one. */
  private void nameKeys(User user) {
    String name = user.profile().name();
    boolean isReissued = counterpart(user) instanceof User now && !now.keys().isEmpty();
    for (AccessKey key : user.keys()) {
      String label = "access key " + key.id() + " of user " + name;
      if (user.enabled() && key.active() && !isReissued) {
        leftOut.add(label + ". Run 'partita iam keys create " + name + "'");
      } else {
        notes.add(label + " is not restored");
      }
    }
  }

  /** What was created. */
  public List<String> restored() {
    return restored;
  }

  /** What the database had and does not get back, each with the cause or what to do. */
  public List<String> leftOut() {
    return leftOut;
  }

  /** What the operator should know besides. */
  public List<String> notes() {
    return notes;
  }
}
