package dev.partita.iam;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A compiled statement.
 *
 * @param decision what it decides if it applies
 * @param actions as written
 * @param actionPatterns in lower case
 * @param principals null in policies that are attached to principals
 */
record Statement(
    Decision decision,
    boolean notAction,
    List<String> actions,
    List<Glob> actionPatterns,
    Resources resources,
    @Nullable Principals principals,
    List<Condition> conditions) {

  /**
   * The Resource or NotResource element.
   *
   * @param all whether it lists {@code *}
   */
  record Resources(boolean negated, boolean all, List<Template> arns, boolean hasVariables) {
    static final Resources ALL = new Resources(false, true, List.of(), false);

    boolean covers(String resource, Evaluation evaluation) {
      if (all) {
        return !negated;
      }
      for (Template arn : arns) {
        Glob glob = arn.expand(evaluation);
        if (glob != null && glob.matchesArn(resource, evaluation)) {
          return !negated;
        }
      }
      return negated;
    }
  }

  boolean coversAction(String lowerCaseAction, Evaluation evaluation) {
    for (Glob pattern : actionPatterns) {
      if (pattern.matches(lowerCaseAction, evaluation)) {
        return !notAction;
      }
    }
    return notAction;
  }

  /** Checks what {@link PolicySet#select} could not: variables in resources, and conditions. */
  boolean applies(String resource, Evaluation evaluation) {
    if (resources.hasVariables() && !resources.covers(resource, evaluation)) {
      return false;
    }
    for (Condition condition : conditions) {
      if (!condition.holds(evaluation)) {
        return false;
      }
    }
    return true;
  }

  /** The absent keys that make an Allow apply to more requests, or a Deny to fewer. */
  Stream<String> wideningKeys(Predicate<String> isAbsent) {
    boolean allows = decision.allowed();
    if (allows && conditions.stream().anyMatch(condition -> condition.neverHolds(isAbsent))) {
      return Stream.empty();
    }
    Stream<String> ofResources =
        resources.negated() == allows && !resources.all()
            ? resources.arns().stream().flatMap(arn -> arn.keysWithoutFallback().stream())
            : Stream.empty();
    return Stream.concat(
        ofResources.filter(isAbsent),
        conditions.stream().flatMap(condition -> condition.keysForcing(allows, isAbsent)));
  }

  Principals.Match match(Principal caller) {
    return principals == null ? Principals.Match.CALLER : principals.match(caller);
  }
}
