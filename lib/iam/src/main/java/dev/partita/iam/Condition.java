package dev.partita.iam;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One operator on one key. */
final class Condition {
  private static final String FOR_ALL = "ForAllValues:";
  private static final String FOR_ANY = "ForAnyValue:";
  private static final String IF_EXISTS = "IfExists";

  /** Each negated operator with its positive one. */
  private static final Map<String, String> NEGATED =
      Map.of(
          "StringNotEquals", "StringEquals",
          "StringNotEqualsIgnoreCase", "StringEqualsIgnoreCase",
          "StringNotLike", "StringLike",
          "NumericNotEquals", "NumericEquals",
          "DateNotEquals", "DateEquals",
          "ArnNotEquals", "ArnEquals",
          "ArnNotLike", "ArnLike",
          "NotIpAddress", "IpAddress");

  private static final Set<String> IDENTIFYING =
      Set.of("StringEquals", "StringEqualsIgnoreCase", "StringLike", "ArnEquals", "ArnLike");

  private enum Quantifier {
    NONE,
    ALL,
    ANY
  }

  private final String key;
  private final String writtenKey;
  private final List<String> variableKeys;
  private final Quantifier quantifier;
  private final boolean ifExists;
  private final boolean negated;
  private final boolean testsAbsence;
  private final boolean multivalued;
  private final boolean fixesKey;
  private final Comparison comparison;

  /** Compiles a condition; {@code variables} says whether the policy's version has them. */
  Condition(String operator, String key, List<String> values, boolean variables) {
    this.key = key.toLowerCase(Locale.ROOT);
    quantifier =
        operator.startsWith(FOR_ALL)
            ? Quantifier.ALL
            : operator.startsWith(FOR_ANY) ? Quantifier.ANY : Quantifier.NONE;
    String name =
        quantifier == Quantifier.NONE ? operator : operator.substring(operator.indexOf(':') + 1);
    ifExists = name.endsWith(IF_EXISTS);
    String base = ifExists ? name.substring(0, name.length() - IF_EXISTS.length()) : name;
    negated = NEGATED.containsKey(base);
    testsAbsence = base.equals("Null");
    multivalued = Evaluation.isMultivalued(this.key);
    Comparison compiled = Comparison.of(NEGATED.getOrDefault(base, base), values, variables);
    if (compiled == null || (testsAbsence && !operator.equals(base))) {
      throw new PolicyException("Invalid condition operator " + PolicyException.quote(operator));
    }
    comparison = compiled;
    writtenKey = key;
    variableKeys =
        base.startsWith("String") || base.startsWith("Arn")
            ? values.stream()
                .map(value -> Template.parse(value, /* wildcards= */ false, variables))
                .flatMap(template -> template.keysWithoutFallback().stream())
                .toList()
            : List.of();
    fixesKey =
        IDENTIFYING.contains(base)
            && !ifExists
            && quantifier != Quantifier.ALL
            && values.stream().allMatch(value -> isFixed(base, value));
  }

  /** An ARN is fixed enough if its account is. */
  private static boolean isFixed(String operator, String value) {
    String[] parts = value.split(":", Glob.ARN_COLONS + 1);
    String decisive;
    if (parts.length > Glob.ARN_COLONS && operator.startsWith("Arn")) {
      decisive = parts[Glob.ARN_COLONS - 1];
    } else if (operator.startsWith("Arn")) {
      return false;
    } else {
      decisive = value;
    }
    return !value.contains("${") && !decisive.contains("*") && !decisive.contains("?");
  }

  /** Whether it holds only if one of {@code keys} has a value that the policy spells out. */
  boolean fixesOneOf(Set<String> keys) {
    return fixesKey && keys.contains(key);
  }

  /** Whether it tests an absent key, and so never holds. */
  boolean neverHolds(Predicate<String> isAbsent) {
    return isAbsent.test(key) && !holds(new Evaluation(ConditionKeys.NONE));
  }

  /** The absent keys that push it towards {@code outcome}, whatever the request. */
  Stream<String> keysForcing(boolean outcome, Predicate<String> isAbsent) {
    if (isAbsent.test(key)) {
      return neverHolds(isAbsent) == outcome ? Stream.empty() : Stream.of(writtenKey);
    }
    // A value whose variable is absent matches nothing.
    return negated == outcome ? variableKeys.stream().filter(isAbsent) : Stream.empty();
  }

  boolean holds(Evaluation evaluation) {
    List<String> values = evaluation.values(key);
    if (testsAbsence) {
      return passes(String.valueOf(values.isEmpty()), evaluation);
    }
    if (values.isEmpty()) {
      return ifExists || quantifier == Quantifier.ALL || (quantifier == Quantifier.NONE && negated);
    }
    if (quantifier == Quantifier.NONE && multivalued) {
      // As on AWS, a set equals nothing unless the operator says how to compare sets.
      return negated;
    }
    boolean needsAll = quantifier == Quantifier.ALL || (quantifier == Quantifier.NONE && negated);
    for (String value : values) {
      if (passes(value, evaluation) != needsAll) {
        return !needsAll;
      }
    }
    return needsAll;
  }

  private boolean passes(String value, Evaluation evaluation) {
    evaluation.spend(4);
    return comparison.compare(value, evaluation)
        == (negated ? Comparison.Result.MISMATCH : Comparison.Result.MATCH);
  }
}
