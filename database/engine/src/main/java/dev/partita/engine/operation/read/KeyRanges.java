package dev.partita.engine.operation.read;

import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import dev.partita.model.expression.KeySelection;
import dev.partita.storage.Direction;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/** The rest of the range of a Query or Scan after its ExclusiveStartKey. */
final class KeyRanges {
  private KeyRanges() {}

  /**
   * The rest of a query's range after its ExclusiveStartKey.
   *
   * <p>Source of the texts and their order: answers of AWS, October 2026.
   */
  static KeyRange beyondInQuery(
      ReadSource source, KeySelection selection, Item startKey, Direction direction) {
    byte[] key = position(source, startKey);
    if (source.index() == null && source.key().sortKey() == null) {
      // A collection of one item has nothing behind it.
      throw ApiException.validation(
          "The provided exclusive start key is invalid: ExclusiveStartKey: " + text(startKey));
    }
    KeyRange range = source.range(selection);
    KeyRange alike = source.range(inCollectionOf(startKey, source.key(), selection));
    if (!alike.contains(key) && !alike.isEmpty()) {
      throw ApiException.validation(
          "The provided starting key does not match the range key predicate");
    }
    if (!ItemKeyFormat.sameCollection(key, range.start().array())) {
      throw ApiException.validation(
          selection.sortKey() == null
              ? "The provided starting key is outside query boundaries based on provided conditions"
              : "The query can return at most one row and cannot be restarted");
    }
    return beyond(range, key, direction);
  }

  /** The same conditions on sort keys, in the item collection of a start key. */
  private static KeySelection inCollectionOf(Item startKey, KeySchema key, KeySelection selection) {
    List<AttributeValue> partitionKey =
        key.partitionKeys().stream()
            .map(attribute -> Objects.requireNonNull(startKey.get(attribute.name())))
            .toList();
    return new KeySelection(partitionKey, selection.sortPrefix(), selection.sortKey());
  }

  /** The rest of a scan's range after its ExclusiveStartKey. */
  static KeyRange beyondInScan(ReadSource source, KeyRange range, Item startKey) {
    byte[] key = position(source, startKey);
    if (!range.contains(key)) {
      throw ApiException.validation(
          "The provided Exclusive start key does not map to the provided Segment and TotalSegments"
              + " values.");
    }
    return beyond(range, key, Direction.FORWARD);
  }

  private static byte[] position(ReadSource source, Item startKey) {
    Map<String, AttributeValue> given = startKey.attributes();
    if (source.index() == null) {
      if (!given.keySet().equals(source.startKeyAttributes())) {
        throw OperationErrors.invalidStartKey();
      }
    } else {
      checkForIndex(source, given);
    }
    return source.position(startKey);
  }

  /**
   * Checks a start key that holds the keys of an index and of its table.
   *
   * <p>Source of the texts: dynalite, whose suite ran against AWS.
   */
  private static void checkForIndex(ReadSource source, Map<String, AttributeValue> given) {
    if (given.size() != source.startKeyAttributes().size()) {
      throw OperationErrors.invalidStartKey();
    }
    for (KeyAttribute attribute : source.key().attributes()) {
      AttributeValue value = given.get(attribute.name());
      if (value == null) {
        throw OperationErrors.invalidStartKey();
      }
      if (value.type() != attribute.type()) {
        throw ItemKeys.schemaMismatch();
      }
    }
    for (KeyAttribute attribute : source.table().keySchema().attributes()) {
      AttributeValue value = given.get(attribute.name());
      if (value == null || value.type() != attribute.type()) {
        throw ApiException.validation(
            "The provided starting key is invalid: The provided key element does not match the"
                + " schema");
      }
    }
  }

  private static KeyRange beyond(KeyRange range, byte[] key, Direction direction) {
    return switch (direction) {
      case FORWARD -> KeyRange.of(KeyRange.after(key), range.end().array());
      case BACKWARD -> KeyRange.of(range.start().array(), key);
    };
  }

  /** A key as AWS prints it here: {@code {p=AttributeValue: {S:text}}}. */
  private static String text(Item key) {
    StringJoiner text = new StringJoiner(", ", "{", "}");
    key.attributes().forEach((name, value) -> text.add(name + "=AttributeValue: " + text(value)));
    return text.toString();
  }

  private static String text(AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue string -> "{S:" + string.value() + "}";
      case AttributeValue.NumberValue number -> "{N:" + number.value() + "}";
      case AttributeValue.BinaryValue binary ->
          "{B:" + Base64.getEncoder().encodeToString(binary.value().array()) + "}";
      case AttributeValue other -> throw new IllegalArgumentException("no key: " + other.type());
    };
  }
}
