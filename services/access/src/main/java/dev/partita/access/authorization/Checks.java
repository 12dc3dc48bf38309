package dev.partita.access.authorization;

import dev.partita.iam.ConditionKeys;
import java.util.ArrayList;
import java.util.List;

/** Everything that one request needs permission for. Used by one thread. */
final class Checks {
  private final List<Check> all = new ArrayList<>(2);
  private final List<String> sentArns = new ArrayList<>();

  /**
   * One action on one resource.
   *
   * @param action with the prefix {@code dynamodb:}
   */
  record Check(String action, Resource resource, ConditionKeys keys) {}

  /** Adds an action, given without its prefix. */
  void add(String action, Resource resource) {
    add(action, resource, ConditionKeys.NONE);
  }

  void add(String action, Resource resource, ConditionKeys keys) {
    all.add(new Check("dynamodb:" + action, resource, keys));
  }

  /** Records an ARN as the request spelled it. It has all six parts. */
  void sent(String arn) {
    sentArns.add(arn);
  }

  List<Check> all() {
    return all;
  }

  List<String> sentArns() {
    return sentArns;
  }
}
