package dev.partita.testing.reference;

import dev.partita.testing.reference.TableDefinition.KeyAttribute;
import dev.partita.testing.reference.Value.BinaryValue;
import dev.partita.testing.reference.Value.MapValue;
import dev.partita.testing.reference.Value.StringValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for key attributes of indexes: an item lacks them, or has a value that is valid as a
 * key. Other writes are refused as a whole.
 */
final class IndexRules {

  private static final int PARTITION_KEY_BYTES_MAX = 2048;
  private static final int SORT_KEY_BYTES_MAX = 1024;

  private final Mutation mutation;

  IndexRules(Mutation mutation) {
    this.mutation = mutation;
  }

  /** Refuses a new item with an invalid value for an index key. */
  void checkItem(TableDefinition table, MapValue item) {
    Checks checks = new Checks();
    for (IndexDefinition index : table.indexes()) {
      for (KeyAttribute key : index.keyAttributes()) {
        if (!table.isKey(key.name())) {
          checks.check(() -> check(index, key, item.member(key.name()), false));
        }
      }
    }
    checks.finish();
    if (isTooLarge(table, item)) {
      throw RefusedException.validation(Writes.TOO_LARGE);
    }
  }

  /** Whether an item and its entry in a local index have more than 400 KB together. */
  boolean isTooLarge(TableDefinition table, MapValue item) {
    ItemSize size = new ItemSize(mutation);
    return table.indexes().stream()
        .filter(index -> !index.global())
        .flatMap(index -> new Index(index, table, mutation).entry(item).stream())
        .anyMatch(entry -> size.ofItem(item) + size.ofItem(entry) > ItemSize.ITEM_BYTES_MAX);
  }

  /** What is known about an attribute's new value from the update alone. */
  private record Foreseen(String type, Optional<Value> literal) {}

  /** Refuses an update that certainly gives an index key a wrong type. */
  void checkTypes(TableDefinition table, Update update) {
    Checks checks = new Checks();
    for (IndexDefinition index : table.indexes()) {
      for (KeyAttribute key : index.keyAttributes()) {
        foreseen(update, Path.of(key.name()))
            .filter(value -> !table.isKey(key.name()))
            .filter(value -> !value.type().equals(key.type()))
            .filter(value -> mutation != Mutation.INDEX_KEY_TYPE_UNCHECKED)
            .ifPresent(value ->
                checks.check(() -> {
                  throw RefusedException.validation(mismatch(index, key, value.type()));
                }));
      }
    }
    checks.finish();
  }

  /** Refuses an update that gives an index key an empty value. */
  void checkLiterals(TableDefinition table, Update update) {
    Checks checks = new Checks();
    for (IndexDefinition index : table.indexes()) {
      for (KeyAttribute key : index.keyAttributes()) {
        foreseen(update, Path.of(key.name()))
            .flatMap(Foreseen::literal)
            .filter(value -> value.type().equals(key.type()) && isEmpty(value))
            .filter(value -> mutation != Mutation.EMPTY_INDEX_KEY_ACCEPTED)
            .ifPresent(value ->
                checks.check(() -> {
                  throw RefusedException.validation(empty(index, key, true));
                }));
      }
    }
    checks.finish();
  }

  private static Optional<Foreseen> foreseen(Update update, Path target) {
    return switch (update) {
      case Update.Touch touch -> Optional.empty();
      case Update.Attributes attributes ->
          Optional.ofNullable(attributes.updates().get(target.root()))
              .flatMap(Update.AttributeUpdate::value)
              .map(value -> new Foreseen(value.type(), Optional.of(value)));
      case Update.Expression(UpdateExpression expression) ->
          Stream.of(
                  expression.sets().stream()
                      .filter(set -> set.target().equals(target))
                      .flatMap(set -> foreseen(set.value()).stream()),
                  Stream.concat(expression.adds().stream(), expression.deletes().stream())
                      .filter(action -> action.target().equals(target))
                      .map(action -> new Foreseen(action.operand().type(), Optional.empty())))
              .flatMap(found -> found)
              .findFirst();
    };
  }

  private static Optional<Foreseen> foreseen(UpdateExpression.Assigned assigned) {
    return switch (assigned) {
      case UpdateExpression.Given(Value value) ->
          Optional.of(new Foreseen(value.type(), Optional.of(value)));
      case UpdateExpression.Plus plus -> Optional.of(new Foreseen("N", Optional.empty()));
      case UpdateExpression.Minus minus -> Optional.of(new Foreseen("N", Optional.empty()));
      case UpdateExpression.ListAppend append -> Optional.of(new Foreseen("L", Optional.empty()));
      case UpdateExpression.Copy copy -> Optional.empty();
      case UpdateExpression.IfNotExists conditional -> Optional.empty();
    };
  }

  private static String mismatch(IndexDefinition index, KeyAttribute key, String actual) {
    return "One or more parameter values were invalid: Type mismatch for Index Key %s Expected: %s"
            .formatted(key.name(), key.type())
        + " Actual: %s IndexName: %s".formatted(actual, index.name());
  }

  /** Refuses an update that results in an invalid value for an index key. */
  void checkUpdate(TableDefinition table, MapValue before, MapValue after) {
    Checks checks = new Checks();
    for (IndexDefinition index : table.indexes()) {
      for (KeyAttribute key : index.keyAttributes()) {
        boolean changes = !before.member(key.name()).equals(after.member(key.name()));
        if (!table.isKey(key.name()) && changes) {
          checks.check(() -> check(index, key, after.member(key.name()), true));
        }
      }
    }
    checks.finish();
  }

  private void check(
      IndexDefinition index, KeyAttribute key, Optional<Value> present, boolean update) {
    if (present.isEmpty()) {
      return;
    }
    Value value = present.get();
    boolean wrongType = !value.type().equals(key.type());
    if (wrongType && mutation != Mutation.INDEX_KEY_TYPE_UNCHECKED) {
      throw RefusedException.validation(
          update
              ? "The update expression attempted to update the secondary index key to unsupported"
                  + " type"
              : mismatch(index, key, value.type()));
    }
    if (isEmpty(value) && !wrongType && mutation != Mutation.EMPTY_INDEX_KEY_ACCEPTED) {
      throw RefusedException.validation(empty(index, key, update));
    }
    int bytesMax =
        index.partitionKeys().contains(key) ? PARTITION_KEY_BYTES_MAX : SORT_KEY_BYTES_MAX;
    if (KeyRules.bytes(value) > bytesMax) {
      throw RefusedException.validation();
    }
  }

  private static String empty(IndexDefinition index, KeyAttribute key, boolean update) {
    String what =
        update ? "The update expression attempted to update a" : "A value specified for a";
    String value =
        "One or more parameter values are not valid. "
            + what
            + " secondary index key "
            + (update ? "to a value that is not supported." : "is not supported.")
            + " The AttributeValue for a key attribute cannot contain an empty "
            + (key.type().equals("S") ? "string" : "binary")
            + " value.";
    return update ? value : value + " IndexName: " + index.name() + ", IndexKey: " + key.name();
  }

  /** Whether the value is empty, which is not allowed for keys. */
  static boolean isEmpty(Value value) {
    return value.equals(new StringValue("")) || value.equals(new BinaryValue(""));
  }

  /** Whether an update changes a part of an index key, as if it were a document. */
  static boolean reachesIntoKey(TableDefinition table, List<Path> targets) {
    return targets.stream()
        .filter(target -> !target.steps().isEmpty())
        .anyMatch(target -> table.indexes().stream().anyMatch(index -> index.isKey(target.root())));
  }
}
