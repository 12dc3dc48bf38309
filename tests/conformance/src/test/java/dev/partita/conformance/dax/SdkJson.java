package dev.partita.conformance.dax;

import dev.partita.testing.reference.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.protocol.MarshallingType;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.traits.MapTrait;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.core.util.SdkAutoConstructMap;
import software.amazon.awssdk.utils.builder.Buildable;

/** Makes the SDK's objects from JSON, and comparable trees from them. */
final class SdkJson {
  /** Members without a defined order. The DAX client moves reasons with an item to the end. */
  private static final Set<String> UNORDERED =
      Set.of(
          "SS",
          "NS",
          "BS",
          "Keys",
          "ConsumedCapacity",
          "ItemCollectionMetrics",
          "CancellationReasons");

  private SdkJson() {}

  /** Fills a builder and returns what it builds. */
  static Object build(SdkPojo builder, Json json) {
    for (SdkField<?> field : builder.sdkFields()) {
      ((Json.ObjectOf) json)
          .member(field.locationName())
          .ifPresent(member -> field.set(builder, value(field, member)));
    }
    return ((Buildable) builder).build();
  }

  private static Object value(SdkField<?> field, Json json) {
    return switch (json) {
      case Json.Text(String text) ->
          field.marshallingType().equals(MarshallingType.SDK_BYTES)
              ? SdkBytes.fromByteArray(Base64.getDecoder().decode(text))
              : text;
      case Json.Numeral(BigDecimal number)
          when field.marshallingType().equals(MarshallingType.DOUBLE) ->
          number.doubleValue();
      case Json.Numeral(BigDecimal number) -> number.intValueExact();
      case Json.Flag(boolean flag) -> flag;
      case Json.Nothing _ -> null;
      case Json.ArrayOf(List<Json> elements) -> {
        SdkField<?> element = field.getTrait(ListTrait.class).memberFieldInfo();
        yield elements.stream().map(one -> value(element, one)).toList();
      }
      case Json.ObjectOf object -> {
        if (!field.marshallingType().equals(MarshallingType.MAP)) {
          yield build(field.constructor().get(), object);
        }
        SdkField<?> entry = field.getTrait(MapTrait.class).valueFieldInfo();
        Map<String, Object> map = new LinkedHashMap<>();
        object.members().forEach((name, member) -> map.put(name, value(entry, member)));
        yield map;
      }
    };
  }

  /** A response without what may differ: the spelling of numbers, and undefined orders. */
  static Map<String, Object> tree(SdkPojo pojo) {
    Map<String, Object> tree = new TreeMap<>();
    for (SdkField<?> field : pojo.sdkFields()) {
      String name = field.memberName();
      Object value = field.getValueOrDefault(pojo);
      boolean isAbsent =
          value == null
              || value instanceof SdkAutoConstructList
              || value instanceof SdkAutoConstructMap;
      if (!isAbsent) {
        boolean isBatch = name.equals("Responses") && value instanceof Map;
        tree.put(
            name,
            tree(
                value, name.equals("N") || name.equals("NS"), isBatch || UNORDERED.contains(name)));
      }
    }
    return tree;
  }

  private static Object tree(Object value, boolean isNumber, boolean isUnordered) {
    return switch (value) {
      case SdkPojo pojo -> tree(pojo);
      case String text when isNumber -> new BigDecimal(text).stripTrailingZeros();
      case List<?> list -> {
        List<Object> elements = new ArrayList<>();
        list.forEach(element -> elements.add(tree(element, isNumber, false)));
        if (isUnordered) {
          elements.sort(Comparator.comparing(String::valueOf));
        }
        yield elements;
      }
      case Map<?, ?> map -> {
        Map<Object, Object> entries = new TreeMap<>();
        map.forEach((name, entry) -> entries.put(name, tree(entry, false, isUnordered)));
        yield entries;
      }
      case null -> "null";
      default -> value;
    };
  }
}
