package dev.partita.iam;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Policies that are evaluated together. The statements that concern an action and a resource are
 * cached, so the cost of a decision does not grow with the number of unrelated statements. Create a
 * set once and keep it until its policies change.
 */
public final class PolicySet {
  /** No policies. */
  public static final PolicySet EMPTY = new PolicySet(List.of());

  /** Allows every action on every resource. */
  public static final PolicySet ADMINISTRATOR = allowingAll();

  private static final int SELECTIONS_MAX = 512;

  /** Callers choose resources, so longer ones are not cached. */
  private static final int CACHED_RESOURCE_CHARS_MAX = 600;

  /** A cached entry without its resource and its references to statements. */
  private static final int ENTRY_BYTES = 200;

  private final List<Statement> statements;
  private final boolean hasDenies;
  private volatile Map<String, List<Statement>> byAction = new ConcurrentHashMap<>();
  private volatile Map<Target, Selection> byTarget = new ConcurrentHashMap<>();

  private record Target(String action, String resource) {}

  /** The statements that may apply to a request, in the order of their policies. */
  record Selection(List<Statement> denies, List<Statement> allows) {
    static final Selection NONE = new Selection(List.of(), List.of());
  }

  PolicySet(List<Statement> statements) {
    this.statements = statements;
    this.hasDenies = statements.stream().anyMatch(each -> !each.decision().allowed());
  }

  boolean hasDenies() {
    return hasDenies;
  }

  /** A set of policies. If several statements apply, a decision names the first. */
  public static PolicySet of(List<Policy> policies) {
    return new PolicySet(policies.stream().flatMap(each -> each.statements().stream()).toList());
  }

  private static PolicySet allowingAll() {
    return new PolicySet(
        List.of(
            new Statement(
                new Decision(
                    Decision.Outcome.ALLOWED, PolicyKind.IDENTITY, "AdministratorAccess", 1, null),
                /* notAction= */ false,
                List.of("*"),
                List.of(Glob.of("*")),
                Statement.Resources.ALL,
                null,
                List.of())));
  }

  /** Has a work limit of its own, so that a decision does not depend on what is cached. */
  Selection select(String action, String resource, @Nullable SelectionBudget budget) {
    if (statements.isEmpty()) {
      return Selection.NONE;
    }
    Target target = new Target(action, resource);
    Selection selection = byTarget.get(target);
    if (selection != null) {
      return selection;
    }
    Evaluation work = new Evaluation(ConditionKeys.NONE);
    List<Statement> denies = new ArrayList<>();
    List<Statement> allows = new ArrayList<>();
    for (Statement statement : covering(action, budget)) {
      if (statement.resources().hasVariables() || statement.resources().covers(resource, work)) {
        (statement.decision().allowed() ? allows : denies).add(statement);
      }
    }
    selection = new Selection(List.copyOf(denies), List.copyOf(allows));
    if (resource.length() <= CACHED_RESOURCE_CHARS_MAX) {
      int references = denies.size() + allows.size();
      remember(byTarget, target, selection, budget, 2L * resource.length() + 4L * references);
    }
    return selection;
  }

  private List<Statement> covering(String action, @Nullable SelectionBudget budget) {
    List<Statement> covering = byAction.get(action);
    if (covering == null) {
      String lowerCase = action.toLowerCase(Locale.ROOT);
      Evaluation work = new Evaluation(ConditionKeys.NONE);
      covering = statements.stream().filter(each -> each.coversAction(lowerCase, work)).toList();
      remember(byAction, action, covering, budget, 4L * covering.size());
    }
    return covering;
  }

  private <K, V> void remember(
      Map<K, V> cache, K key, V value, @Nullable SelectionBudget budget, long bytes) {
    if (cache.size() >= SELECTIONS_MAX) {
      cache.clear();
    }
    cache.put(key, value);
    if (budget != null) {
      budget.charge(this, ENTRY_BYTES + bytes);
    }
  }

  /** Replaces the maps, because cleared ones keep their tables. */
  void forgetSelections() {
    byAction = new ConcurrentHashMap<>();
    byTarget = new ConcurrentHashMap<>();
  }

  int cachedSelections() {
    return byTarget.size();
  }
}
