package dev.partita.access.identity;

import dev.partita.iam.Policy;
import dev.partita.iam.PolicyException;
import dev.partita.iam.PolicyKind;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Refuses the commands after which a stored policy would grant more than its author meant.
 *
 * @param resourcePolicies those of all regions of the process, each named after its resource
 */
record StoredPolicies(Supplier<Stream<Policy>> resourcePolicies) {
  private static final int LISTED_MAX = 20;

  /**
   * Checks that a later user or role of the same name would inherit nothing. AWS binds policies to
   * the unique id instead.
   *
   * @param revocation tells the operator how to end the access without the deletion
   */
  void checkDeletion(Edit edit, String kind, Profile profile, String revocation)
      throws CommandException {
    String arn = "arn:aws:iam::" + edit.account() + ":" + kind + "/" + profile.name();
    Stream<Policy> ofOtherRoles =
        edit.before().all(Role.class).stream()
            .filter(role -> !role.profile().id().equals(profile.id()))
            .map(StoredPolicies::trustPolicy);
    List<String> granting =
        Stream.concat(ofOtherRoles, resourcePolicies.get())
            .filter(policy -> policy.grantsTo(arn))
            .map(Policy::name)
            .toList();
    if (!granting.isEmpty()) {
      throw CommandException.conflict(
          ("a later %1$s named %2$s would inherit what these policies grant: %3$s. Remove the %1$s"
                  + " from them first. %4$s")
              .formatted(kind, profile.name(), list(granting), revocation));
    }
  }

  /** Checks the policies that test servers and earlier versions stored without this check. */
  void checkFailingClosed(Identities identities) throws CommandException {
    Stream<Policy> ofIdentities =
        Stream.concat(
            identities.all(NamedPolicy.class).stream()
                .map(each ->
                    Policy.stored(PolicyKind.IDENTITY, "policy " + each.name(), each.document())),
            identities.all(Role.class).stream().map(StoredPolicies::trustPolicy));
    List<String> widened =
        Stream.concat(ofIdentities, resourcePolicies.get())
            .flatMap(policy ->
                PolicyWarnings.wideningKeys(policy).stream()
                    .limit(1)
                    .map(key -> policy.name() + " uses " + PolicyException.quote(key)))
            .toList();
    if (!widened.isEmpty()) {
      throw CommandException.conflict(
          "these policies allow more than they say, because Partita never supplies a condition"
              + " key: "
              + list(widened)
              + ". Correct or delete them first");
    }
  }

  private static Policy trustPolicy(Role role) {
    String name = "the trust policy of role " + role.profile().name();
    return Policy.stored(PolicyKind.TRUST, name, role.trustPolicy());
  }

  private static String list(List<String> all) {
    int listed = Math.min(all.size(), LISTED_MAX);
    return String.join(", ", all.subList(0, listed))
        + (listed == all.size() ? "" : " and " + (all.size() - listed) + " more");
  }
}
