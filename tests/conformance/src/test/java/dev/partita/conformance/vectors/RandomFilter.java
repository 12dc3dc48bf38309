package dev.partita.conformance.vectors;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A random SearchConditionExpression over color (S), tag (B) and weight (N), and what it means. */
record RandomFilter(
    String text,
    Map<String, AttributeValue> values,
    Predicate<Map<String, AttributeValue>> matches) {
  private static final List<String> ATTRIBUTES = List.of("color", "tag", "weight");

  /** The last two are one double. */
  private static final List<String> NUMBERS =
      List.of("-7", "0", "0.5", "3", "1e100", "9007199254740992", "9007199254740993");

  static RandomFilter of(Random random) {
    Map<String, AttributeValue> values = new HashMap<>();
    return next(random, values, 3);
  }

  /** Includes empty values, and long ones that differ only at their end. */
  static AttributeValue value(String attribute, Random random) {
    int choice = random.nextInt(5);
    String text = choice == 0 ? "" : "x".repeat(choice < 3 ? 1 : 40) + choice;
    return switch (attribute) {
      case "color" -> AttributeValue.fromS(text);
      case "tag" -> AttributeValue.fromB(SdkBytes.fromUtf8String(text));
      default -> AttributeValue.fromN(NUMBERS.get(random.nextInt(NUMBERS.size())));
    };
  }

  private static RandomFilter next(Random random, Map<String, AttributeValue> values, int depth) {
    int kind = depth == 0 ? 3 : random.nextInt(5);
    if (kind > 2) {
      return term(random, values);
    }
    RandomFilter left = next(random, values, depth - 1);
    if (kind == 0) {
      return new RandomFilter("(NOT " + left.text + ")", values, left.matches.negate());
    }
    RandomFilter right = next(random, values, depth - 1);
    return new RandomFilter(
        "(" + left.text + (kind == 1 ? " AND " : " OR ") + right.text + ")",
        values,
        kind == 1 ? left.matches.and(right.matches) : left.matches.or(right.matches));
  }

  private static RandomFilter term(Random random, Map<String, AttributeValue> values) {
    String name = ATTRIBUTES.get(random.nextInt(ATTRIBUTES.size()));
    List<AttributeValue> given = new ArrayList<>(List.of(value(name, random), value(name, random)));
    if (name.equals("weight")) {
      given.sort(Comparator.comparing(value -> new BigDecimal(value.n())));
    }
    String[] forms = {
      "attribute_exists(@)", "attribute_not_exists(@)", "@ = :a", ":a = @", "@ <> :a",
          "@ IN (:a, :b)",
      "@ < :a", "@ <= :a", "@ > :a", "@ >= :a", ":a < @", "@ BETWEEN :a AND :b"
    };
    String form = forms[random.nextInt(name.equals("weight") ? forms.length : 6)];
    String text = form.replace("@", name);
    for (int place = 0; place < 2; place++) {
      String letter = place == 0 ? ":a" : ":b";
      if (form.contains(letter)) {
        text = text.replace(letter, ":v" + values.size());
        values.put(":v" + values.size(), given.get(place));
      }
    }
    return new RandomFilter(text, values, item -> holds(form, item.get(name), given));
  }

  private static boolean holds(String form, AttributeValue value, List<AttributeValue> given) {
    if (value == null) {
      return form.contains("not_exists") || form.contains("<>");
    }
    int first = compare(value, given.get(0));
    int second = compare(value, given.get(1));
    return switch (form) {
      case "@ = :a", ":a = @" -> first == 0;
      case "@ <> :a" -> first != 0;
      case "@ IN (:a, :b)" -> first == 0 || second == 0;
      case "@ < :a" -> first < 0;
      case "@ <= :a" -> first <= 0;
      case "@ > :a", ":a < @" -> first > 0;
      case "@ >= :a" -> first >= 0;
      case "@ BETWEEN :a AND :b" -> first >= 0 && second <= 0;
      default -> !form.contains("not_exists");
    };
  }

  private static int compare(AttributeValue left, AttributeValue right) {
    if (left.n() == null) {
      return left.equals(right) ? 0 : 1;
    }
    return Double.compare(Double.parseDouble(left.n()), Double.parseDouble(right.n()));
  }
}
