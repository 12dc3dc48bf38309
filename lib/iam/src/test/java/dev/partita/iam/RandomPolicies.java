package dev.partita.iam;

import dev.partita.iam.PlainEvaluator.Clause;
import dev.partita.iam.PlainEvaluator.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Random rules over a small vocabulary, so that they often apply, and their JSON. */
final class RandomPolicies {
  static final String ACCOUNT = "111122223333";
  static final String TABLES = "arn:aws:dynamodb:us-east-1:" + ACCOUNT + ":table/";
  static final String IAM = "arn:aws:iam::" + ACCOUNT + ":";

  private static final String STRING_KEYS =
      "dynamodb:LeadingKeys dynamodb:ATTRIBUTES aws:username aws:PrincipalTag/Team test:text";

  private final Random random;

  RandomPolicies(Random random) {
    this.random = random;
  }

  /** One of the words of {@code choices}. */
  String pick(String choices) {
    String[] words = choices.split(" ", -1);
    return words[random.nextInt(words.length)];
  }

  <T> List<T> some(int most, Supplier<T> element) {
    List<T> elements = new ArrayList<>();
    for (int count = 1 + random.nextInt(most); count > 0; count--) {
      elements.add(element.get());
    }
    return elements;
  }

  String text() {
    return String.join("", some(2, () -> pick("a a a b A * ? \uD83D\uDE00 a:b")));
  }

  private String pattern() {
    return String.join(
        "",
        some(
            3,
            () ->
                random.nextInt(20) == 0
                    ? "${test:text, 'a'}"
                    : pick(
                        "a a b * * * ? \uD83D\uDE00 ${aws:username} ${aws:PrincipalTag/team} ${*}"
                            + " ${?} ${dynamodb:LeadingKeys}")));
  }

  private String arnPattern() {
    return switch (random.nextInt(8)) {
      case 0 -> pick("arn:aws:dynamodb:* arn:*:iam arn:aws:*:table/* arn:aws:iam::*:user/*");
      case 1 -> "arn:*:dynamodb:" + pick("* us-* eu-* us-east-?") + ":*:table/" + pattern();
      default -> TABLES + pattern();
    };
  }

  List<Rule> rules(PolicyKind kind) {
    boolean variables = random.nextInt(5) > 0;
    return some(3, () -> rule(kind, variables));
  }

  private Rule rule(PolicyKind kind, boolean variables) {
    boolean allow = random.nextInt(4) > 0;
    boolean trust = kind == PolicyKind.TRUST;
    String principals =
        "* %1$sroot %1$suser/a %1$srole/r arn:aws:sts::%2$s:assumed-role/r/s %1$suser/other"
            .formatted(IAM, ACCOUNT);
    List<Clause> clauses = new ArrayList<>();
    for (int count = random.nextInt(3); count > 0; count--) {
      Clause clause = clause();
      if (clauses.stream().noneMatch(each -> each.operator().equals(clause.operator()))) {
        clauses.add(clause);
      }
    }
    return new Rule(
        allow,
        random.nextInt(8) == 0,
        some(2, () -> pick("* dynamodb:* dynamodb:get* DynamoDB:*Item dynamodb:?uery sts:*")),
        !trust && random.nextInt(8) == 0,
        trust ? List.of("*") : some(2, () -> random.nextInt(3) == 0 ? "*" : arnPattern()),
        kind == PolicyKind.RESOURCE && !allow && random.nextBoolean(),
        kind.hasPrincipals() ? some(2, () -> pick(principals)) : List.of(),
        clauses,
        variables);
  }

  private Clause clause() {
    String order = pick("Equals NotEquals LessThan LessThanEquals GreaterThan GreaterThanEquals");
    return switch (random.nextInt(10)) {
      case 0 -> clause("Numeric" + order, "test:number test:text", () -> pick("1 1.0 2 -3 10"));
      case 1 -> clause("Date" + order, "test:date", () -> pick("60 1970-01-01T00:02:00Z"));
      case 2 -> clause("Bool", "test:flag test:text", () -> pick("true false"));
      case 3 -> new Clause("", "Null", false, pick(STRING_KEYS), List.of(pick("true false")));
      case 4 ->
          clause(
              pick("IpAddress NotIpAddress"),
              "aws:SourceIp",
              () -> pick("10.0.0.0/8 10.1.2.0/23 10.1.3.4 0.0.0.0/0 2001:db8::/33"));
      case 5 ->
          clause(
              pick("ArnEquals ArnLike ArnNotEquals ArnNotLike"),
              "aws:PrincipalArn test:arn test:text",
              this::arnPattern);
      default ->
          clause(
              "String" + pick(" Not") + pick("Equals EqualsIgnoreCase Like Like"),
              STRING_KEYS,
              this::pattern);
    };
  }

  private Clause clause(String operator, String keys, Supplier<String> value) {
    String prefix = random.nextBoolean() ? "" : pick("ForAllValues: ForAnyValue:");
    return new Clause(prefix, operator, random.nextInt(5) == 0, pick(keys), some(2, value));
  }

  static String json(PolicyKind kind, List<Rule> rules) {
    return "{\"Version\":\""
        + (rules.getFirst().variables() ? "2012-10-17" : "2008-10-17")
        + "\",\"Statement\":["
        + rules.stream().map(rule -> json(kind, rule)).collect(Collectors.joining(","))
        + "]}";
  }

  private static String json(PolicyKind kind, Rule rule) {
    List<String> fields = new ArrayList<>();
    fields.add(field("Effect", List.of(rule.allow() ? "Allow" : "Deny")));
    fields.add(field(rule.notAction() ? "NotAction" : "Action", rule.actions()));
    if (kind != PolicyKind.TRUST) {
      fields.add(field(rule.notResource() ? "NotResource" : "Resource", rule.resources()));
    }
    if (!rule.principals().isEmpty()) {
      String name = rule.notPrincipal() ? "NotPrincipal" : "Principal";
      fields.add("\"" + name + "\":{" + field("AWS", rule.principals()) + "}");
    }
    fields.add(
        rule.clauses().stream()
            .map(RandomPolicies::json)
            .collect(Collectors.joining(",", "\"Condition\":{", "}")));
    return "{" + String.join(",", fields) + "}";
  }

  private static String json(Clause clause) {
    String operator = clause.prefix() + clause.operator() + (clause.ifExists() ? "IfExists" : "");
    return "\"" + operator + "\":{" + field(clause.key(), clause.values()) + "}";
  }

  private static String field(String name, List<String> values) {
    String texts =
        ("\"" + String.join("\",\"", values) + "\"").replace("\uD83D\uDE00", "\\uD83D\\uDE00");
    return "\"" + name + "\":" + (values.size() == 1 ? texts : "[" + texts + "]");
  }
}
