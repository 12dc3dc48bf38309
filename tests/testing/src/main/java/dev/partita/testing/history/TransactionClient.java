package dev.partita.testing.history;

import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.comparison.EndpointUnavailableException;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.reference.Json;
import dev.partita.testing.reference.Operation;
import dev.partita.testing.reference.Operation.Capacity;
import dev.partita.testing.reference.Operation.TransactGet;
import dev.partita.testing.reference.Operation.TransactGetItems;
import dev.partita.testing.reference.Operation.TransactWrite;
import dev.partita.testing.reference.Operation.TransactWriteItems;
import dev.partita.testing.reference.Reply;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends transactions. A write with an unknown outcome is repeated unchanged, with the same token,
 * until a response shows the outcome.
 *
 * <p>The endpoint must send each request only once.
 */
public final class TransactionClient {

  /** Errors that guarantee that the request has no effect, now or later. */
  private static final Set<String> NOT_DONE =
      Set.of(
          "ProvisionedThroughputExceededException",
          "RequestLimitExceeded",
          "ServiceUnavailable",
          "ThrottlingException",
          "TransactionConflictException");

  /** Errors after which the same request may be repeated. */
  private static final Set<String> NOT_YET =
      Set.of(
          "ProvisionedThroughputExceededException",
          "RequestLimitExceeded",
          "ServiceUnavailable",
          "ThrottlingException",
          "TransactionInProgressException");

  private static final String CANCELLED = "TransactionCanceledException";
  private static final long PAUSE_MILLIS = 5;

  /** How many cancellations are retried while an earlier attempt may still be executed. */
  private static final int CANCELLATIONS_MAX = 200;

  private final Endpoint endpoint;
  private final int attemptsMax;

  /**
   * @param attemptsMax how often a write is sent before its outcome counts as unknown
   */
  public TransactionClient(Endpoint endpoint, int attemptsMax) {
    this.endpoint = endpoint;
    this.attemptsMax = attemptsMax;
  }

  /**
   * Sends a TransactWriteItems.
   *
   * @param token a new token
   * @param style decides how the request is written
   * @throws IllegalStateException if the response is invalid
   */
  public TransactionOutcome write(List<TransactWrite> writes, String token, long style) {
    GeneratedOperation request =
        new GeneratedOperation(
            new TransactWriteItems(writes, Optional.of(token), Capacity.NONE), style);
    // An attempt that timed out may wait in a paused server and run after a retry was cancelled.
    // From then on only a success is final, because it makes the token reject that attempt.
    AtomicBoolean hasTimedOut = new AtomicBoolean();
    int cancellations = 0;
    for (int attempt = 0; attempt < attemptsMax && cancellations < CANCELLATIONS_MAX; attempt++) {
      TransactionOutcome outcome =
          send(request, () -> hasTimedOut.set(true)).orElse(new TransactionOutcome.Unknown());
      if (outcome instanceof TransactionOutcome.Cancelled && hasTimedOut.get()) {
        cancellations++;
      } else if (!(outcome instanceof TransactionOutcome.Unknown)) {
        return outcome;
      }
      ClientThreads.pause(PAUSE_MILLIS);
    }
    return new TransactionOutcome.Unknown();
  }

  /** Sends a TransactGetItems, without retries. */
  public TransactionOutcome read(List<TransactGet> gets, long style) {
    return once(new TransactGetItems(gets, Capacity.NONE), style);
  }

  /**
   * Sends a single operation without retries. It is not a transaction but may conflict with one.
   */
  public TransactionOutcome once(Operation operation, long style) {
    return send(new GeneratedOperation(operation, style), () -> {})
        .orElse(new TransactionOutcome.Unknown());
  }

  /**
   * Sends the request. Returns empty if it should be repeated, because its outcome is not known
   * yet.
   */
  private Optional<TransactionOutcome> send(GeneratedOperation request, Runnable timedOut) {
    Reply reply;
    try {
      reply = endpoint.send(request);
    } catch (EndpointUnavailableException lost) {
      if (lost.getCause() instanceof HttpTimeoutException) {
        timedOut.run();
      }
      return Optional.of(new TransactionOutcome.Unknown());
    }
    if (reply.succeeded()) {
      return Optional.of(new TransactionOutcome.Done(reply));
    }
    if (reply.errorType().equals(CANCELLED)) {
      return Optional.of(new TransactionOutcome.Cancelled(codes(reply)));
    }
    boolean retried = request.operation() instanceof TransactWriteItems;
    if (retried && NOT_YET.contains(reply.errorType())) {
      return Optional.empty();
    }
    if (NOT_DONE.contains(reply.errorType())
        || reply.errorType().equals("ConditionalCheckFailedException")) {
      return Optional.of(new TransactionOutcome.Cancelled(List.of(reply.errorType())));
    }
    if (reply.status() >= 500) {
      return Optional.of(new TransactionOutcome.Unknown());
    }
    throw new IllegalStateException("unexpected answer: " + reply);
  }

  /** The codes of the cancellation reasons, one for each action. */
  private static List<String> codes(Reply reply) {
    List<String> codes = new ArrayList<>();
    if (reply.body().member("CancellationReasons").orElse(Json.object())
        instanceof Json.ArrayOf reasons) {
      for (Json reason : reasons.elements()) {
        codes.add(((Json.ObjectOf) reason).text("Code").orElse(""));
      }
    }
    if (codes.stream().allMatch("None"::equals)) {
      throw new IllegalStateException("a cancellation without a reason: " + reply);
    }
    return codes;
  }
}
