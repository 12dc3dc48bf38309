package dev.partita.global.control;

import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.leadercall.CallResult;
import dev.partita.engine.leadercall.LeaderCall;
import dev.partita.engine.leadercall.LeaderRequest;
import dev.partita.engine.leadercall.RetryPolicy;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Runs the removal of a region on the metadata leader. */
final class RemovalRequests {
  /** The failure of a node that has changed nothing. Other nodes recognize it by its text. */
  static final String NOT_LEADER = "this node does not lead the metadata group";

  private static final int KIND = PeerMessage.REMOVE_REGION.kind();
  private static final int TIMEOUT_MILLIS = 35_000;

  /** A local removal waits for each unreachable region, and changes the tables one by one. */
  private static final int DEADLINE_MILLIS = 300_000;

  private static final int ANSWER_BYTES_MAX = 4 << 20;

  // Fields of a request.
  private static final int REGION = 1;
  private static final int ONLY = 2;

  // Fields of an answer.
  private static final int TABLE = 1;
  private static final int FAILURE = 2;

  private final LeaderCall leader;
  private final RetryPolicy retries;
  private final BiFunction<String, String, CompletableFuture<List<String>>> here;

  /**
   * Creates the requests of one node.
   *
   * @param here does the work of {@link #remove} on this node
   */
  RemovalRequests(
      LeaderCall leader,
      Scheduler scheduler,
      BiFunction<String, String, CompletableFuture<List<String>>> here) {
    this.leader = leader;
    // A second removal is harmless, but its answer would omit the tables of the first.
    this.retries = new RetryPolicy(scheduler, /* isIdempotent= */ false, DEADLINE_MILLIS);
    this.here = here;
  }

  /** Starts to answer the other nodes of the cluster. */
  void listen(Transport cluster) {
    cluster.receive(KIND, (_, request, responder) -> answer(request.body(), responder::answer));
  }

  /**
   * Returns the tables from which the region was removed, or an {@link IOException}.
   *
   * @param only the name of a table; empty for all
   */
  CompletableFuture<List<String>> remove(String region, String only) {
    byte[] body = new FieldWriter().text(REGION, region).text(ONLY, only).toRecord();
    CompletableFuture<List<String>> removed = new CompletableFuture<>();
    leader.retrying(
        new LeaderRequest<FieldReader>(
            end -> answer(body, answer -> end.accept(decode(answer))),
            () -> new Transport.Request(KIND, body, ANSWER_BYTES_MAX, TIMEOUT_MILLIS),
            RemovalRequests::decode),
        retries,
        result -> complete(removed, result));
    return removed;
  }

  private static void complete(
      CompletableFuture<List<String>> removed, CallResult<FieldReader> result) {
    switch (result) {
      case CallResult.Answered(FieldReader fields) when fields.has(FAILURE) ->
          removed.completeExceptionally(new IOException(fields.text(FAILURE)));
      case CallResult.Answered(FieldReader fields) -> removed.complete(fields.texts(TABLE));
      case CallResult.NotExecuted<?> _ ->
          removed.completeExceptionally(
              new IOException("the metadata leader is unreachable; nothing was changed"));
      case CallResult.Unknown(String message) ->
          removed.completeExceptionally(
              new IOException(message + "; the command may have taken effect and can be repeated"));
    }
  }

  private static CallResult<FieldReader> decode(byte[] answer) {
    FieldReader fields = FieldReader.ofRecord(answer);
    return fields.has(FAILURE) && fields.text(FAILURE).equals(NOT_LEADER)
        ? new CallResult.NotExecuted<>(CallResult.Cause.NOT_LEADER)
        : new CallResult.Answered<>(fields);
  }

  private void answer(byte[] body, Consumer<byte[]> end) {
    FieldReader request = FieldReader.ofRecord(body);
    var _ =
        here.apply(request.text(REGION), request.text(ONLY))
            .whenComplete((tables, failure) -> {
              FieldWriter fields = new FieldWriter();
              if (failure == null) {
                tables.forEach(table -> fields.text(TABLE, table));
              } else {
                fields.text(FAILURE, String.valueOf(failure.getMessage()));
              }
              end.accept(fields.toRecord());
            });
  }
}
