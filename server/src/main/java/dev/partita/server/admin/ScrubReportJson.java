package dev.partita.server.admin;

import dev.partita.engine.scrub.Difference;
import dev.partita.engine.scrub.IndexResult;
import dev.partita.engine.scrub.ScrubReport;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the result of a check to JSON. */
final class ScrubReportJson {
  private ScrubReportJson() {}

  static Map<String, Object> of(ScrubReport report) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("TableName", report.tableName());
    answer.put("Consistent", report.isClean());
    if (!report.failure().isEmpty()) {
      answer.put("Failure", report.failure());
    }
    answer.put("Items", report.items());
    answer.put("ItemBytes", report.itemBytes());
    answer.put("ExpiryMarks", report.expiryMarks());
    answer.put("Indexes", report.indexes().stream().map(ScrubReportJson::of).toList());
    answer.put("DifferenceCount", report.differenceCount());
    answer.put("Differences", report.differences().stream().map(ScrubReportJson::of).toList());
    answer.put("Unsettled", report.unsettled());
    answer.put("Milliseconds", report.millis());
    return answer;
  }

  private static Map<String, Object> of(IndexResult index) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("IndexName", index.name());
    answer.put("Kind", index.kind());
    if (!index.skipped().isEmpty()) {
      answer.put("NotChecked", index.skipped());
      return answer;
    }
    answer.put("Rows", index.rows());
    answer.put("RowsExpected", index.rowsExpected());
    answer.put("Missing", index.missing());
    answer.put("Superfluous", index.superfluous());
    answer.put("Different", index.different());
    return answer;
  }

  private static Map<String, Object> of(Difference difference) {
    Map<String, Object> answer = new LinkedHashMap<>();
    switch (difference) {
      case Difference.Row row -> {
        answer.put("IndexName", row.indexName());
        answer.put("Row", row.problem());
        putKey(answer, row.itemKey());
        answer.put("RowKey", row.rowKey());
        if (row.problem() == Difference.Problem.DIFFERENT) {
          answer.put("Attributes", row.attributes());
        }
      }
      case Difference.ExpiryMark mark -> {
        answer.put("ExpiryMark", mark.problem());
        putKey(answer, mark.itemKey());
        answer.put("Second", mark.second());
      }
      case Difference.Count count -> {
        answer.put("Count", count.name());
        answer.put("Where", count.where());
        answer.put("Stored", count.stored());
        answer.put("Counted", count.counted());
      }
      case Difference.Damaged damaged -> {
        answer.put("Damaged", damaged.message());
        answer.put("Where", damaged.where());
        answer.put("StorageKey", damaged.key());
      }
    }
    return answer;
  }

  private static void putKey(Map<String, Object> answer, @Nullable Item key) {
    if (key != null) {
      answer.put("Key", key(key));
    }
  }

  /** A key in DynamoDB JSON, so that it can be pasted into a GetItem request. */
  static Map<String, Object> key(Item key) {
    Map<String, Object> attributes = new LinkedHashMap<>();
    key.attributes().forEach((name, value) -> attributes.put(name, keyValue(value)));
    return attributes;
  }

  /** A key value in the API's format. */
  private static Map<String, String> keyValue(AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue(String text) -> Map.of("S", text);
      case AttributeValue.NumberValue(var number) -> Map.of("N", number.toString());
      case AttributeValue.BinaryValue(var bytes) ->
          Map.of("B", Base64.getEncoder().encodeToString(bytes.array()));
      case AttributeValue other -> throw new IllegalArgumentException("no key: " + other.type());
    };
  }
}
