package dev.partita.vector;

import dev.partita.engine.operation.RequestExpressions;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ReturnConsumedCapacity;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.expression.Projection;
import dev.partita.model.expression.SearchCondition;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A SearchVectors request whose expressions are bound. */
record SearchRequest(
    String tableName,
    String indexName,
    float[] vector,
    int topK,
    @Nullable SearchCondition condition,
    Projection projection,
    @Nullable ReturnConsumedCapacity returnConsumedCapacity) {

  private static final int TOP_K_MAX = 100;

  /** The members as they were sent. */
  record Members(
      String tableName,
      String indexName,
      List<AttributeValue> vector,
      int topK,
      @Nullable String condition,
      @Nullable String projection,
      @Nullable Map<String, String> names,
      @Nullable Map<String, AttributeValue> values,
      @Nullable ReturnConsumedCapacity capacity) {}

  static StructureBinding<Members> bind(Slots slots) {
    Slot<String> table = slots.tableName("TableName");
    Slot<String> index = slots.string("IndexName");
    Slot<List<AttributeValue>> vector = slots.attributeValueList("SearchVector");
    Slot<Integer> topK = slots.integer("TopK");
    Slot<String> condition = slots.string("SearchConditionExpression");
    Slot<String> projection = slots.string("ProjectionExpression");
    Slot<Map<String, String>> names = slots.stringMap("ExpressionAttributeNames");
    Slot<Map<String, AttributeValue>> values = slots.attributeValues("ExpressionAttributeValues");
    Slot<ReturnConsumedCapacity> capacity =
        slots.enumeration("ReturnConsumedCapacity", ReturnConsumedCapacity.values());
    return input ->
        new Members(
            table.require(input),
            index.require(input),
            vector.require(input),
            topK.require(input),
            condition.get(input),
            projection.get(input),
            names.get(input),
            values.get(input),
            capacity.get(input));
  }

  /** Checks all that does not depend on the table. */
  static SearchRequest of(Members sent, ExpressionCompiler compiler) {
    int count = topK(sent.topK);
    float[] floats = floats(sent.vector);
    checkUsed(
        "ExpressionAttributeNames", sent.names, sent.condition != null || sent.projection != null);
    checkUsed("ExpressionAttributeValues", sent.values, sent.condition != null);
    return RequestExpressions.checked(() -> {
      ExpressionBinding binding = compiler.bind(sent.names, sent.values);
      SearchRequest request =
          new SearchRequest(
              sent.tableName,
              sent.indexName,
              floats,
              count,
              sent.condition == null ? null : binding.searchCondition(sent.condition),
              RequestExpressions.projection(binding, sent.projection, null),
              sent.capacity);
      binding.checkAllUsed();
      return request;
    });
  }

  private static void checkUsed(String member, @Nullable Map<String, ?> given, boolean hasUse) {
    if (given != null && !hasUse) {
      throw ApiException.validation(member + " can only be specified when using expressions");
    }
  }

  private static int topK(int count) {
    if (count > TOP_K_MAX) {
      throw ApiException.validation(
          "Provided TopK value '%d' is out of valid range. The value must be between 1 and %d"
                  .formatted(count, TOP_K_MAX)
              + " inclusive");
    }
    return count;
  }

  private static float[] floats(List<AttributeValue> values) {
    float[] floats = new float[values.size()];
    for (int i = 0; i < floats.length; i++) {
      floats[i] =
          values.get(i) instanceof AttributeValue.NumberValue(DecimalNumber number)
              ? number.toFloat()
              : Float.NaN;
      if (!Float.isFinite(floats[i])) {
        throw ApiException.validation(
            "Search vector contains invalid values. All values in the search vector must be a"
                + " 32-bit floating-point number attribute");
      }
    }
    return floats;
  }
}
