package dev.partita.triggers;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import software.amazon.event.ruler.Machine;

/**
 * Lambda's filter patterns, which have the syntax of EventBridge's rules ("Control which events
 * Lambda sends to your function", in Lambda's developer guide). The library is loaded only if there
 * is a pattern. Thread-safe.
 */
final class RecordFilter implements Predicate<StreamRecord> {
  /** The highest quota of Lambda; its default is five. */
  private static final int PATTERNS_MAX = 10;

  private static final int PATTERN_CHARS_MAX = 4096;

  /** EventBridge's limit. The library compiles a rule for each combination. */
  private static final int COMBINATIONS_MAX = 1000;

  /** The limit of the library's JSON parser. An attribute's name may be longer. */
  private static final int LIBRARY_NAME_CHARS_MAX = 50_000;

  private final Machine machine = Machine.builder().build();

  private RecordFilter() {}

  /**
   * Accepts the records that match any pattern, or all if there is none.
   *
   * @throws IllegalArgumentException if a pattern is invalid
   */
  static Predicate<StreamRecord> of(List<String> patterns) {
    if (patterns.isEmpty()) {
      return _ -> true;
    }
    if (patterns.size() > PATTERNS_MAX) {
      throw new IllegalArgumentException(
          "there are more than " + PATTERNS_MAX + " filter patterns");
    }
    RecordFilter filter = new RecordFilter();
    patterns.forEach(filter::add);
    return filter;
  }

  private void add(String pattern) {
    if (pattern.length() > PATTERN_CHARS_MAX) {
      throw new IllegalArgumentException(
          "a filter pattern has more than " + PATTERN_CHARS_MAX + " characters");
    }
    try {
      List<JsonTree> values = JsonTree.parseAll(pattern.getBytes(StandardCharsets.UTF_8));
      if (values.size() != 1 || !(values.getFirst().value() instanceof Map<?, ?>)) {
        throw new IOException("it must be one JSON object");
      }
      if (combinations(values.getFirst()) > COMBINATIONS_MAX) {
        throw new IOException("$or has more than " + COMBINATIONS_MAX + " combinations");
      }
      machine.addRule(pattern, pattern);
    } catch (IOException | RuntimeException invalid) {
      String reason =
          invalid instanceof JsonProcessingException json
              ? JsonTree.reason(json)
              : invalid.getMessage();
      throw new IllegalArgumentException(
          "invalid filter pattern " + pattern + ": " + reason, invalid);
    }
  }

  private static double combinations(JsonTree object) {
    double product = 1;
    for (Map.Entry<String, JsonTree> member : object.members().entrySet()) {
      product *=
          member.getKey().equals("$or")
              ? member.getValue().elements().stream().mapToDouble(RecordFilter::combinations).sum()
              : combinations(member.getValue());
    }
    return product;
  }

  /** Drops the members whose names fit in no pattern. */
  private static JsonTree withoutLongNames(JsonTree value) {
    if (value.value() instanceof List<?>) {
      return new JsonTree(value.elements().stream().map(RecordFilter::withoutLongNames).toList());
    }
    Map<String, JsonTree> members = value.members();
    members.keySet().removeIf(name -> name.length() > PATTERN_CHARS_MAX);
    members.replaceAll((_, member) -> withoutLongNames(member));
    return value.value() instanceof Map<?, ?> ? new JsonTree(members) : value;
  }

  @Override
  public boolean test(StreamRecord record) {
    try {
      byte[] bytes = record.json().array();
      String json =
          bytes.length <= LIBRARY_NAME_CHARS_MAX
              ? new String(bytes, StandardCharsets.UTF_8)
              : withoutLongNames(JsonTree.parse(bytes)).json();
      return !machine.rulesForJSONEvent(json).isEmpty();
    } catch (Exception failed) {
      throw new IllegalStateException(
          "cannot filter record " + record.sequenceNumber() + ": " + failed.getMessage(), failed);
    }
  }
}
