package dev.partita.engine.operation;

import dev.partita.engine.stream.StreamArn;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.BatchExecuteStatementRequest;
import dev.partita.model.api.BatchGetItemRequest;
import dev.partita.model.api.BatchStatementRequest;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.DescribeStreamRequest;
import dev.partita.model.api.ExecuteStatementRequest;
import dev.partita.model.api.ExecuteTransactionRequest;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.GetRecordsRequest;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.ParameterizedStatement;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.TransactGetItem;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactWriteItem;
import dev.partita.model.api.TransactWriteItemsRequest;
import dev.partita.model.api.UpdateItemRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operation, tables and index of a request.
 *
 * @param operation its name in the API
 * @param tables the table of each of its parts, in order; one, where there are no parts. For {@link
 *     Kind#CONTROL}, each table that it names. Without those that a {@link Lookup} does not find
 * @param indexName the index that is read; null for none
 */
public record RequestTarget(
    String operation, Kind kind, List<String> tables, @Nullable String indexName) {

  /** The names of all operations on items. */
  public static final List<String> OPERATIONS =
      List.of(
          "PutItem",
          "UpdateItem",
          "DeleteItem",
          "GetItem",
          "Query",
          "Scan",
          "BatchGetItem",
          "BatchWriteItem",
          "TransactWriteItems",
          "TransactGetItems",
          "SearchVectors");

  /** Those of {@link #OPERATIONS} that fail when they meet an item that a transaction holds. */
  public static final List<String> CONFLICTING_OPERATIONS =
      List.of("PutItem", "UpdateItem", "DeleteItem", "TransactWriteItems", "TransactGetItems");

  /** How a request treats items. */
  public enum Kind {
    READ,
    /** One item is written. */
    WRITE,
    /** Several items are written, each on its own. */
    BATCH_WRITE,
    TRANSACTIONAL_READ,
    TRANSACTIONAL_WRITE,
    /** PartiQL, which may read or write. */
    STATEMENT,
    STREAM_READ,
    /** Lists or describes streams, or returns an iterator. */
    STREAM_METADATA,
    /** An operation on tables, backups or settings. */
    CONTROL;

    /** Whether it is the kind of one of {@link #OPERATIONS}. */
    public boolean namesItems() {
      return switch (this) {
        case READ, WRITE, BATCH_WRITE, TRANSACTIONAL_READ, TRANSACTIONAL_WRITE -> true;
        case STATEMENT, STREAM_READ, STREAM_METADATA, CONTROL -> false;
      };
    }

    /** Whether it may write items. */
    public boolean writes() {
      return switch (this) {
        case READ, TRANSACTIONAL_READ, STREAM_READ, STREAM_METADATA, CONTROL -> false;
        case WRITE, BATCH_WRITE, TRANSACTIONAL_WRITE, STATEMENT -> true;
      };
    }

    /** Whether it can meet an item that a transaction holds, and fails then. */
    public boolean conflicts() {
      return switch (this) {
        case READ, BATCH_WRITE, STREAM_READ, STREAM_METADATA, CONTROL -> false;
        case WRITE, TRANSACTIONAL_READ, TRANSACTIONAL_WRITE, STATEMENT -> true;
      };
    }

    /** Whether it fails as a transaction does, with a reason for each part. */
    boolean isTransaction() {
      return switch (this) {
        case READ, WRITE, BATCH_WRITE, STATEMENT, STREAM_READ, STREAM_METADATA, CONTROL -> false;
        case TRANSACTIONAL_READ, TRANSACTIONAL_WRITE -> true;
      };
    }
  }

  /** Finds the tables that requests do not name. */
  public interface Lookup {
    /** Finds none. */
    Lookup NONE = new Lookup() {};

    /** The table of a PartiQL statement; null if it is unknown. */
    default @Nullable String tableOf(String statement) {
      return null;
    }

    /** The stream from which an iterator reads; null if there is none. */
    default @Nullable StreamArn streamOf(String shardIterator) {
      return null;
    }
  }

  /** The target of a request for one of {@link #OPERATIONS}; null for other operations. */
  public static @Nullable RequestTarget of(ApiRequest request) {
    RequestTarget target = of(request, Lookup.NONE);
    return target.kind.namesItems() ? target : null;
  }

  /** The target of any request. */
  public static RequestTarget of(ApiRequest request, Lookup lookup) {
    return switch (request) {
      case PutItemRequest put -> one("PutItem", Kind.WRITE, put.tableName());
      case UpdateItemRequest update -> one("UpdateItem", Kind.WRITE, update.tableName());
      case DeleteItemRequest delete -> one("DeleteItem", Kind.WRITE, delete.tableName());
      case GetItemRequest get -> one("GetItem", Kind.READ, get.tableName());
      case QueryRequest query ->
          new RequestTarget("Query", Kind.READ, List.of(query.tableName()), query.indexName());
      case ScanRequest scan ->
          new RequestTarget("Scan", Kind.READ, List.of(scan.tableName()), scan.indexName());
      case BatchGetItemRequest batch ->
          of("BatchGetItem", Kind.READ, List.copyOf(batch.requestItems().keySet()));
      case BatchWriteItemRequest batch ->
          of("BatchWriteItem", Kind.BATCH_WRITE, List.copyOf(batch.requestItems().keySet()));
      case TransactWriteItemsRequest writes ->
          of(
              "TransactWriteItems",
              Kind.TRANSACTIONAL_WRITE,
              writes.transactItems().stream().map(TransactWriteItem::tableName).toList());
      case TransactGetItemsRequest gets ->
          of(
              "TransactGetItems",
              Kind.TRANSACTIONAL_READ,
              gets.transactItems().stream().map(TransactGetItem::tableName).toList());
      case ExecuteStatementRequest one ->
          statements("ExecuteStatement", Stream.of(one.statement()), lookup);
      case BatchExecuteStatementRequest batch ->
          statements(
              "BatchExecuteStatement",
              batch.statements().stream().map(BatchStatementRequest::statement),
              lookup);
      case ExecuteTransactionRequest transaction ->
          statements(
              "ExecuteTransaction",
              transaction.transactStatements().stream().map(ParameterizedStatement::statement),
              lookup);
      case ListStreamsRequest list ->
          of("ListStreams", Kind.STREAM_METADATA, Stream.ofNullable(list.tableName()).toList());
      case DescribeStreamRequest describe ->
          stream("DescribeStream", Kind.STREAM_METADATA, StreamArn.parse(describe.streamArn()));
      case GetShardIteratorRequest get ->
          stream("GetShardIterator", Kind.STREAM_METADATA, StreamArn.parse(get.streamArn()));
      case GetRecordsRequest get ->
          stream("GetRecords", Kind.STREAM_READ, lookup.streamOf(get.shardIterator()));
      case OperationRequest<?> other ->
          of(
              other.operation().name(),
              other.operation().readsItems() ? Kind.READ : Kind.CONTROL,
              other.tables());
    };
  }

  private static RequestTarget statements(String operation, Stream<String> texts, Lookup lookup) {
    return of(
        operation, Kind.STATEMENT, texts.map(lookup::tableOf).filter(Objects::nonNull).toList());
  }

  private static RequestTarget stream(String operation, Kind kind, @Nullable StreamArn stream) {
    return of(operation, kind, stream == null ? List.of() : List.of(stream.tableName()));
  }

  private static RequestTarget one(String operation, Kind kind, String table) {
    return of(operation, kind, List.of(table));
  }

  private static RequestTarget of(String operation, Kind kind, List<String> tables) {
    return new RequestTarget(operation, kind, tables, null);
  }
}
