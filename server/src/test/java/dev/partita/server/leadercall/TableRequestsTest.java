package dev.partita.server.leadercall;

import static dev.partita.server.leadercall.ScriptedTransport.LOST;
import static dev.partita.server.leadercall.ScriptedTransport.NOT_REACHED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Transport;
import dev.partita.base.Transport.Reply;
import dev.partita.engine.operation.table.DeleteTable;
import dev.partita.engine.operation.table.Replicas;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.CancellationReason;
import dev.partita.model.api.CancellationReasonCode;
import dev.partita.model.api.Database;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.Operation;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.JsonProtocol;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import dev.partita.server.cluster.TableNews;
import dev.partita.server.cluster.TableRequests;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a client gets from {@link TableRequests} and {@link TableNews}. */
class TableRequestsTest {
  private static final ApiError IN_USE = new ApiError(ErrorType.RESOURCE_IN_USE, "executed");
  private static final ApiError MISSING = new ApiError(ErrorType.RESOURCE_NOT_FOUND, "missing");

  private final ScriptedTransport transport = new ScriptedTransport();
  private final AtomicInteger executions = new AtomicInteger();
  private Database engine = (_, callback) -> callback.failed(IN_USE);
  private FakeMetadata metadata;
  private TableRequests requests;

  @BeforeEach
  void open(@TempDir Path directory) {
    metadata = new FakeMetadata(directory);
    Database counting =
        (request, callback) -> {
          executions.incrementAndGet();
          engine.execute(request, callback);
        };
    TableNews news = new TableNews(counting, metadata.catalog(), transport, new Steps());
    // Only its name and binding are used.
    List<Operation<?>> operations = List.of(new DeleteTable(null, null, (Replicas) null));
    JsonProtocol protocol = new JsonProtocol(news, operations);
    requests = new TableRequests(protocol, operations, metadata.catalog(), transport, news);
  }

  @AfterEach
  void close() {
    metadata.close();
  }

  private void assertResponse(int status, String text, String operation, String body) {
    CompletableFuture<WireResponse> response = new CompletableFuture<>();
    requests.handle(
        RequestContext.SERVICE,
        new WireRequest(
            "DynamoDB_20120810." + operation,
            "application/x-amz-json-1.0",
            null,
            body.getBytes(UTF_8)),
        source -> response.complete(source.encode()));
    String json = new String(response.join().body(), UTF_8);
    assertEquals(status, response.join().status(), json);
    assertTrue(json.contains(text), json);
  }

  private void assertDelete(int status, String text) {
    assertResponse(status, text, "DeleteTable", "{\"TableName\":\"abc\"}");
  }

  private void assertGet(int status, String text) {
    assertResponse(
        status, text, "GetItem", "{\"TableName\":\"abc\",\"Key\":{\"k\":{\"S\":\"a\"}}}");
  }

  private static Reply version(long version) {
    return new Reply.Answer(ByteBuffer.allocate(Long.BYTES).putLong(version).array());
  }

  @Test
  void theLeaderChangesTablesItself() {
    assertDelete(400, "executed");
    assertEquals(List.of(), transport.sent());
  }

  @Test
  void aFollowerMakesOneAttempt() {
    metadata.follow("other");
    transport.script(NOT_REACHED, LOST, new Reply.Answer(new byte[1]));
    assertDelete(503, "the metadata leader is unreachable");
    assertDelete(500, "Internal server error");
    assertDelete(500, "Internal server error");
    assertEquals(3, transport.sent().size());
    assertEquals(0, executions.get());

    Transport.Request forwarded = transport.sent().getFirst();
    transport.script(new Reply.Answer(transport.deliver(forwarded.kind(), forwarded.body())));
    assertDelete(400, "executed");
    assertEquals(1, executions.get());
  }

  @Test
  void anInvalidRequestIsRejectedWithoutALeader() {
    metadata.follow(null);
    assertResponse(400, "ValidationException", "DeleteTable", "{}");
  }

  @Test
  void aTableIsMissingOnlyIfTheLeaderConfirmsIt() {
    engine = (_, callback) -> callback.failed(MISSING);
    assertGet(400, "missing");
    metadata.follow(null);
    assertGet(503, "no node can say");
    metadata.follow("other");
    transport.script(NOT_REACHED, LOST, version(-1), version(metadata.catalog().version()));
    assertGet(503, "no node can say");
    assertGet(503, "no node can say");
    assertGet(503, "no node can say");
    assertGet(400, "missing");
  }

  /** A follower may learn of the table and win an election while its request fails. */
  @ParameterizedTest
  @MethodSource("errorsOfMissingTables")
  void theLeaderRepeatsARequestThatRanOnAnOlderCatalog(ApiError missing) {
    engine =
        (_, callback) -> {
          engine = (_, second) -> second.failed(IN_USE);
          metadata.catalog().changeMembership(present -> present, _ -> {});
          callback.failed(missing);
        };
    assertGet(400, "executed");
  }

  /** Of most operations, DescribeTimeToLive, DescribeContinuousBackups and ExecuteTransaction. */
  static List<ApiError> errorsOfMissingTables() {
    return List.of(
        MISSING,
        new ApiError(
            ErrorType.VALIDATION,
            "Cannot describe time to live while table is in CREATING state:"
                + " Current table state is CREATING"),
        new ApiError(ErrorType.TABLE_NOT_FOUND, "missing"),
        cancelled(CancellationReasonCode.RESOURCE_NOT_FOUND));
  }

  @Test
  void aTransactionThatIsCancelledForAnotherReasonNeedsNoLeader() {
    engine = (_, callback) -> callback.failed(cancelled(CancellationReasonCode.VALIDATION_ERROR));
    metadata.follow(null);
    assertGet(400, "TransactionCanceledException");
  }

  private static ApiError cancelled(CancellationReasonCode code) {
    return ApiError.transactionCanceled(
        List.of(CancellationReason.none(), new CancellationReason(code, "reason")));
  }
}
