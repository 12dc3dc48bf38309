package dev.partita.access.identity;

import dev.partita.iam.Policy;
import dev.partita.iam.PolicyException;
import dev.partita.iam.PolicyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The commands on identity policies and their attachments. */
final class PolicyCommands {
  static final int POLICIES_MAX = 1500;
  private static final int ATTACHED_MAX = 64;
  private static final String NAME = "PolicyName";

  private PolicyCommands() {}

  static void addTo(Map<String, Command> commands) {
    commands.put("put-policy", Command.changing(PolicyCommands::put, NAME, "Document"));
    commands.put(
        "get-policy",
        Command.reading((edit, members) -> describe(edit, find(edit, members)), NAME));
    commands.put("delete-policy", Command.changing(PolicyCommands::delete, NAME));
    commands.put("list-policies", Command.reading((edit, _) -> list(edit)));
    for (boolean attach : List.of(true, false)) {
      commands.put(
          attach ? "attach-policy" : "detach-policy",
          Command.changing(
              (edit, members) -> link(edit, members, attach), NAME, "UserName", "RoleName"));
    }
  }

  /** Checks a document and returns it without white space. */
  static String document(PolicyKind kind, String json) throws CommandException {
    try {
      return PolicyWarnings.failingClosed(Policy.parse(kind, "", json)).document();
    } catch (PolicyException invalid) {
      throw CommandException.invalid("invalid policy: " + invalid.getMessage());
    }
  }

  private static Map<String, Object> put(Edit edit, Members members) throws CommandException {
    String name = members.name(NAME);
    String document = document(PolicyKind.IDENTITY, members.text("Document"));
    if (edit.before().find(NamedPolicy.PREFIX, name) instanceof NamedPolicy present) {
      NamedPolicy next = new NamedPolicy(present.name(), document);
      edit.put(next);
      return warned(describe(edit, next), PolicyKind.IDENTITY, document);
    }
    NamedPolicy created = new NamedPolicy(name, document);
    edit.create(created, POLICIES_MAX);
    return warned(describe(edit, created), PolicyKind.IDENTITY, document);
  }

  /** Adds the warnings about a checked document to a response, if there are any. */
  static Map<String, Object> warned(
      Map<String, Object> response, PolicyKind kind, String document) {
    List<String> warnings = PolicyWarnings.of(Policy.parse(kind, "", document));
    if (!warnings.isEmpty()) {
      response.put("Warnings", warnings);
    }
    return response;
  }

  private static NamedPolicy find(Edit edit, Members members) throws CommandException {
    String name = members.name(NAME);
    if (edit.before().find(NamedPolicy.PREFIX, name) instanceof NamedPolicy policy) {
      return policy;
    }
    throw CommandException.missing("policy", name);
  }

  private static Map<String, Object> delete(Edit edit, Members members) throws CommandException {
    NamedPolicy policy = find(edit, members);
    List<String> holders = attachments(edit).get(policy.name());
    if (holders != null) {
      throw CommandException.conflict(
          "policy "
              + policy.name()
              + " is attached to "
              + holders.getFirst()
              + "; detach it first");
    }
    edit.delete(policy);
    return Members.object();
  }

  private static Map<String, Object> link(Edit edit, Members members, boolean attach)
      throws CommandException {
    String policy = find(edit, members).name();
    if (Edit.namesUser(members)) {
      User user = UserCommands.ordinary(edit, members);
      User next = new User(linked(user.profile(), policy, attach), user.enabled(), user.keys());
      edit.put(next);
      return UserCommands.describe(edit, next);
    }
    Role role = edit.role(members);
    Role next =
        new Role(
            linked(role.profile(), policy, attach), role.trustPolicy(), role.sessionSecondsMax());
    edit.put(next);
    return RoleCommands.describe(edit, next);
  }

  private static Profile linked(Profile profile, String policy, boolean attach)
      throws CommandException {
    Set<String> names = new TreeSet<>(profile.policies());
    if (attach) {
      names.add(policy);
    } else if (!names.remove(policy)) {
      throw CommandException.missing("policy", policy + " attached to " + profile.name());
    }
    if (names.size() > ATTACHED_MAX) {
      throw CommandException.conflict("at most " + ATTACHED_MAX + " policies can be attached");
    }
    return profile.withPolicies(List.copyOf(names));
  }

  /** The users and roles of each policy that has any. */
  private static Map<String, List<String>> attachments(Edit edit) {
    Map<String, List<String>> holders = new HashMap<>();
    edit.before().all(User.class).forEach(user -> add(holders, User.PREFIX, user.profile()));
    edit.before().all(Role.class).forEach(role -> add(holders, Role.PREFIX, role.profile()));
    return holders;
  }

  private static void add(Map<String, List<String>> holders, String prefix, Profile profile) {
    for (String policy : profile.policies()) {
      holders.computeIfAbsent(policy, _ -> new ArrayList<>()).add(prefix + profile.name());
    }
  }

  private static Map<String, Object> list(Edit edit) {
    Map<String, List<String>> holders = attachments(edit);
    return Members.object(
        "Policies",
        edit.before().all(NamedPolicy.class).stream()
            .map(NamedPolicy::name)
            .map(name ->
                Members.object(NAME, name, "AttachedTo", holders.getOrDefault(name, List.of())))
            .toList());
  }

  private static Map<String, Object> describe(Edit edit, NamedPolicy policy) {
    return Members.object(
        NAME,
        policy.name(),
        "Document",
        policy.document(),
        "AttachedTo",
        attachments(edit).getOrDefault(policy.name(), List.of()));
  }
}
