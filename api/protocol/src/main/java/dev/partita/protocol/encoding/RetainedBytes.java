package dev.partita.protocol.encoding;

import dev.partita.model.Item;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.BatchExecuteStatementResponse;
import dev.partita.model.api.BatchGetItemResponse;
import dev.partita.model.api.BatchStatementError;
import dev.partita.model.api.BatchStatementResponse;
import dev.partita.model.api.BatchWriteItemResponse;
import dev.partita.model.api.CancellationReason;
import dev.partita.model.api.DeleteItemResponse;
import dev.partita.model.api.DescribeStreamResponse;
import dev.partita.model.api.EmptyResponse;
import dev.partita.model.api.ExecuteStatementResponse;
import dev.partita.model.api.ExecuteTransactionResponse;
import dev.partita.model.api.GetItemResponse;
import dev.partita.model.api.GetRecordsResponse;
import dev.partita.model.api.GetShardIteratorResponse;
import dev.partita.model.api.ItemResponse;
import dev.partita.model.api.ListStreamsResponse;
import dev.partita.model.api.PutItemResponse;
import dev.partita.model.api.QueryResponse;
import dev.partita.model.api.ScanResponse;
import dev.partita.model.api.StreamChange;
import dev.partita.model.api.StreamRecord;
import dev.partita.model.api.TransactGetItemsResponse;
import dev.partita.model.api.TransactWriteItemsResponse;
import dev.partita.model.api.UpdateItemResponse;
import dev.partita.model.api.WriteRequest;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the memory that responses hold until they are encoded, so that it can be limited. */
public final class RetainedBytes {
  /** Estimated size of a stream record without its items. */
  private static final long RECORD_BYTES = 256;

  private RetainedBytes() {}

  /** The estimated heap memory in bytes. Responses without items count as 0. */
  public static long of(ApiResponse response) {
    return switch (response) {
      case GetItemResponse get -> of(get.item());
      case PutItemResponse put -> of(put.attributes());
      case UpdateItemResponse update -> of(update.attributes());
      case DeleteItemResponse delete -> of(delete.attributes());
      case QueryResponse query -> of(query.items());
      case ScanResponse scan -> of(scan.items());
      case BatchGetItemResponse batch ->
          batch.responses().values().stream().mapToLong(RetainedBytes::of).sum();
      case TransactGetItemsResponse read -> ofResponses(read.responses());
      case ExecuteTransactionResponse executed -> ofResponses(executed.responses());
      case ExecuteStatementResponse executed -> of(executed.items());
      case BatchExecuteStatementResponse executed -> ofStatements(executed.responses());
      case GetRecordsResponse got -> ofRecords(got.records());
      case BatchWriteItemResponse batch ->
          batch.unprocessedItems().values().stream().mapToLong(RetainedBytes::ofWrites).sum();
      case AnswerMembers members -> ofMembers(members);
      case EmptyResponse _,
          TransactWriteItemsResponse _,
          ListStreamsResponse _,
          DescribeStreamResponse _,
          GetShardIteratorResponse _ ->
          0;
    };
  }

  private static long ofMembers(AnswerMembers members) {
    return ofValues(members.values().values());
  }

  private static long ofValues(Collection<AnswerMembers.Value> values) {
    long bytes = 0;
    for (AnswerMembers.Value value : values) {
      bytes +=
          switch (value) {
            case AnswerMembers.Value.Attributes(Item item, _) -> of(item);
            case AnswerMembers.Value.Structure(AnswerMembers inner) -> ofMembers(inner);
            case AnswerMembers.Value.Listing(var elements) -> ofValues(elements);
            default -> 0;
          };
    }
    return bytes;
  }

  private static long ofWrites(List<WriteRequest> writes) {
    long bytes = 0;
    for (WriteRequest write : writes) {
      bytes +=
          switch (write) {
            case WriteRequest.Put(Item item) -> of(item);
            case WriteRequest.Delete(Item key) -> of(key);
          };
    }
    return bytes;
  }

  private static long ofResponses(List<ItemResponse> responses) {
    return responses.stream().mapToLong(response -> of(response.item())).sum();
  }

  private static long ofStatements(List<BatchStatementResponse> responses) {
    return responses.stream()
        .mapToLong(response -> of(response.item()) + of(response.error()))
        .sum();
  }

  private static long of(@Nullable BatchStatementError error) {
    return error == null ? 0 : of(error.item());
  }

  private static long ofRecords(List<StreamRecord> records) {
    long bytes = records.size() * RECORD_BYTES;
    for (StreamRecord streamRecord : records) {
      StreamChange change = streamRecord.dynamodb();
      bytes += of(change.keys()) + of(change.newImage()) + of(change.oldImage());
    }
    return bytes;
  }

  /**
   * The estimated memory of an error: the message may quote a request, and items may be included.
   */
  public static long of(ApiError error) {
    long bytes = error.message().length() + of(error.item());
    for (CancellationReason reason : error.cancellationReasons()) {
      bytes += of(reason.item());
    }
    return bytes;
  }

  private static long of(@Nullable Item item) {
    return item == null ? 0 : item.heapBytes();
  }

  private static long of(@Nullable List<Item> items) {
    long bytes = 0;
    if (items != null) {
      for (Item item : items) {
        bytes += item.heapBytes();
      }
    }
    return bytes;
  }
}
