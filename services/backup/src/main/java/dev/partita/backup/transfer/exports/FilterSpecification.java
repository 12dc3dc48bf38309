package dev.partita.backup.transfer.exports;

import dev.partita.engine.operation.RequestExpressions;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.expression.Projection;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the items and attributes of an export.
 *
 * @param values the ExpressionAttributeValues as an encoded item, in base64
 */
record FilterSpecification(
    @Nullable String keyCondition,
    @Nullable String filter,
    @Nullable String projection,
    @Nullable Map<String, String> names,
    @Nullable String values) {
  /** The compiled expressions. */
  record Selection(List<Condition> conditions, Projection projection) {
    static final Selection ALL = new Selection(List.of(), Projection.all());

    boolean matches(@Nullable Item item) {
      if (item == null) {
        return false;
      }
      for (Condition condition : conditions) {
        if (!RequestExpressions.checked(() -> condition.matches(item))) {
          return false;
        }
      }
      return true;
    }

    @Nullable Item project(@Nullable Item item) {
      return item == null ? null : projection.project(item);
    }
  }

  static StructureBinding<FilterSpecification> bind(Slots slots) {
    Slot<String> key = slots.string("KeyConditionExpression");
    Slot<String> filter = slots.string("FilterExpression");
    Slot<String> projection = slots.string("ProjectionExpression");
    Slot<Map<String, String>> names = slots.stringMap("ExpressionAttributeNames");
    Slot<Map<String, AttributeValue>> values = slots.attributeValues("ExpressionAttributeValues");
    return input ->
        new FilterSpecification(
            key.get(input),
            filter.get(input),
            projection.get(input),
            names.get(input),
            encode(values.get(input)));
  }

  private static @Nullable String encode(@Nullable Map<String, AttributeValue> values) {
    return values == null
        ? null
        : Base64.getEncoder().encodeToString(Item.of(new TreeMap<>(values)).encoded());
  }

  private @Nullable Item decodedValues() {
    return values == null ? null : Item.ofEncoded(Base64.getDecoder().decode(values));
  }

  /** Compiles the expressions; throws the ValidationExceptions of Query and Scan. */
  Selection compile(KeySchema key) {
    ExportRequest.require(
        keyCondition != null || filter != null || projection != null,
        "Invalid FilterSpecification: The specification can not be empty");
    return RequestExpressions.checked(() -> bindExpressions(key));
  }

  private Selection bindExpressions(KeySchema key) {
    Item decoded = decodedValues();
    ExpressionBinding binding =
        new ExpressionCompiler(1).bind(names, decoded == null ? null : decoded.attributes());
    List<Condition> conditions = new ArrayList<>();
    if (keyCondition != null) {
      var _ = binding.keyCondition(keyCondition).resolve(key);
      conditions.add(binding.filter(keyCondition));
    }
    if (filter != null) {
      conditions.add(binding.filter(filter));
      if (keyCondition != null) {
        conditions.getLast().checkNoKeys(key);
      }
    }
    Projection projected = RequestExpressions.projection(binding, projection, null);
    binding.checkAllUsed();
    return new Selection(conditions, projected);
  }

  AnswerMembers describe() {
    AnswerMembers members =
        new AnswerMembers()
            .add("KeyConditionExpression", keyCondition)
            .add("FilterExpression", filter)
            .add("ProjectionExpression", projection);
    if (names != null) {
      AnswerMembers entries = new AnswerMembers();
      names.forEach(entries::add);
      members.add("ExpressionAttributeNames", entries);
    }
    return members.addItem("ExpressionAttributeValues", decodedValues());
  }
}
