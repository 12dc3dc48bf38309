package dev.partita.engine.move;

import dev.partita.base.retry.Backoff;
import dev.partita.engine.controlplane.MovePlans;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.TokenClaim;
import dev.partita.engine.metadata.CatalogWriter;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionMove;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Defects;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one move during one leadership of the metadata group, a step at a time. It recovers from
 * every failure in the same way: {@link #resume} asks the catalog and the groups how far the move
 * is.
 */
final class MoveJob {
  private static final Logger LOGGER = LoggerFactory.getLogger(MoveJob.class);

  private static final Backoff RETRY = new Backoff(20, 1_000);

  /** Nobody serves the range of a sealed partition, so its job retries sooner. */
  private static final Backoff SEALED_RETRY = new Backoff(20, 100);

  private static final long HOLD_POLL_MILLIS = 20;
  private static final long CANCEL_MILLIS_MAX = 10_000;
  private static final int TARGET_PATIENCE_SECONDS = 30;

  final MoveParts parts;
  final PartitionMove move;
  final int mapId;
  final String tableName;
  final ChunkDelivery delivery = new ChunkDelivery(this);

  private final @Nullable String indexName;
  private final CatalogWriter writer;
  private final BooleanSupplier isClosed;
  private final RangeCopy copy = new RangeCopy(this);
  private final Cutover cutover = new Cutover(this);
  private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

  private volatile MovePhase phase;
  private volatile long bytesCopied;
  private volatile long bytesTotal;
  private volatile boolean isCancelRequested;
  private volatile boolean isFinished;
  private volatile boolean isSealed;
  private volatile @Nullable String failure;

  // Only steps use the fields below, and one step runs at a time.
  private MovePlans.@Nullable Edit turn;

  private @Nullable Long targetFailingSinceNanos;
  private long retryMillis;

  private boolean isReported;

  private MoveJob(
      MoveParts parts,
      TableDescriptor table,
      int mapId,
      PartitionMove move,
      BooleanSupplier isClosed) {
    PropagatedIndex index = table.derived().propagatedIndex(mapId);
    this.parts = parts;
    this.move = move;
    this.mapId = mapId;
    this.tableName = table.name();
    this.indexName = index == null ? null : index.name();
    this.writer = new CatalogWriter(parts.catalog());
    this.isClosed = isClosed;
    this.phase =
        switch (move.stage()) {
          case MOVING -> MovePhase.COPYING;
          case CLEARING -> MovePhase.CLEARING;
          case DISCARDING -> MovePhase.ABANDONING;
        };
  }

  static MoveJob start(
      MoveParts parts,
      TableDescriptor table,
      int mapId,
      PartitionMove move,
      BooleanSupplier isClosed) {
    MoveJob job = new MoveJob(parts, table, mapId, move, isClosed);
    job.after(0, job::resume);
    return job;
  }

  boolean isOver() {
    return isFinished || writer.isOver() || isClosed.getAsBoolean();
  }

  MoveProgress progress() {
    return new MoveProgress(
        tableName,
        indexName,
        mapId,
        move.parent(),
        move.child(),
        move.source(),
        move.target(),
        phase,
        bytesCopied,
        bytesTotal);
  }

  /** Any thread. If the source is unavailable, the request stands only while this job runs. */
  CompletableFuture<Void> cancel() {
    isCancelRequested = true;
    CompletableFuture<Void> result = new CompletableFuture<>();
    var _ =
        cancelled.whenComplete((_, rejection) -> {
          if (rejection == null) {
            result.complete(null);
          } else {
            result.completeExceptionally(rejection);
          }
        });
    String late =
        "the cancellation is still pending: group %d has not confirmed it"
                .formatted(move.source().value())
            + "; repeat it if the leader of group 0 changes";
    parts
        .scheduler()
        .schedule(
            () -> result.completeExceptionally(new MoveRejectedException(late)), CANCEL_MILLIS_MAX);
    return result;
  }

  /** Continues with the stored stage. */
  void resume() {
    PartitionMove stored = stored(parts.catalog().find(tableName));
    if (stored == null) {
      isFinished = true;
      return;
    }
    switch (stored.stage()) {
      case MOVING -> {
        MoveStep ask = new MoveStep.Seal(move.parent(), move.child(), MoveReply.Received.NOTHING);
        send(move.source(), ask, this::resumeMoving);
      }
      case CLEARING -> enter(MovePhase.CLEARING, this::clear);
      case DISCARDING -> enter(MovePhase.ABANDONING, this::discard);
    }
  }

  private void resumeMoving(Outcome outcome) {
    switch (outcome) {
      case Outcome.NotReady _ -> unlessStopped(copy::resume);
      case Outcome.OfMove(MoveReply.Sealed(var handover)) -> {
        sealed();
        inTurn(() -> cutover.activate(handover));
      }
      case Outcome.Applied _ -> {
        sealed();
        // The handover is gone, so assume a token that was stored just now.
        inTurn(() -> switchMap(parts.clock().wallMillis() + TokenClaim.MILLIS_KEPT));
      }
      default -> sourceFailed(outcome);
    }
  }

  /** The target has lost its copy after the seal; the source still has the records. */
  void copyAgain() {
    endTurn();
    after(RETRY.maxMillis(), copy::resume);
  }

  /** The target has nearly all changes. */
  void caughtUp() {
    enter(MovePhase.SEALING, () -> inTurn(() -> unlessStopped(cutover::start)));
  }

  void sealed() {
    isSealed = true;
    cancelled.completeExceptionally(
        new MoveRejectedException(
            "the move of partition %d is too far advanced to be cancelled"
                .formatted(move.parent().value())));
  }

  /** In the table's turn. */
  void switchMap(long tokensUntil) {
    enter(
        MovePhase.SWITCHING,
        () ->
            Objects.requireNonNull(turn)
                .storeMoved(
                    mapId, move, tokensUntil, () -> after(0, this::stored), this::storeFailed));
  }

  private void stored() {
    endTurn();
    retryMillis = 0;
    resume();
  }

  private void storeFailed(String reason) {
    after(0, () -> retry(reason));
  }

  private void clear() {
    send(
        move.source(),
        new MoveStep.Clear(move.parent()),
        outcome -> {
          switch (outcome) {
            case Outcome.Applied _ -> finish(MoveEnding.Result.COMPLETED);
            case Outcome.NotReady _ -> clear();
            default -> retry(outcome.toString());
          }
        });
  }

  /** Gives the move up, unless the source turns out to be sealed. */
  void abandon(String reason) {
    endTurn();
    if (isSealed) {
      retry(reason);
      return;
    }
    failure = Objects.requireNonNullElse(failure, reason);
    enter(
        MovePhase.ABANDONING,
        () -> send(move.source(), new MoveStep.Abandon(move.parent(), move.child()), this::fenced));
  }

  private void fenced(Outcome outcome) {
    if (outcome instanceof Outcome.Applied) {
      store(map -> map.withMove(move.at(PartitionMove.Stage.DISCARDING)), this::abandoned);
    } else {
      retry(outcome.toString());
    }
  }

  private void abandoned() {
    report(isCancelRequested ? MoveEnding.Result.CANCELLED : MoveEnding.Result.ABANDONED);
    cancelled.complete(null);
    stored();
  }

  private void discard() {
    send(
        move.target(),
        new MoveStep.Abandon(move.parent(), move.child()),
        outcome -> {
          if (outcome instanceof Outcome.Applied) {
            finish(MoveEnding.Result.ABANDONED);
          } else {
            retry(outcome.toString());
          }
        });
  }

  private void finish(MoveEnding.Result result) {
    store(
        map -> map.withoutMove(move.child()),
        () -> {
          report(result);
          isFinished = true;
        });
  }

  private void report(MoveEnding.Result result) {
    if (isReported) {
      return;
    }
    isReported = true;
    String reason = "";
    if (result == MoveEnding.Result.COMPLETED) {
      LOGGER.info("{} is complete; the partition's id is now {}", this, move.child().value());
    } else {
      reason = Objects.requireNonNullElse(failure, "an earlier metadata leader gave it up");
      LOGGER.warn("{} was abandoned: {}", this, reason);
    }
    parts.ended().accept(new MoveEnding(progress(), result, reason));
  }

  void copied(MoveReply.Offered chunk) {
    bytesCopied = chunk.bytesCopied();
    bytesTotal = chunk.bytesTotal();
    targetFailingSinceNanos = null;
    retryMillis = 0;
  }

  /** Handles a response of the source that is not the expected one. */
  void sourceFailed(Outcome outcome) {
    switch (outcome) {
      case Outcome.OfMove(MoveReply.Rejected(String reason)) -> abandon(reason);
      case Outcome.Damaged(RuntimeException damage) ->
          abandon("the partition is damaged: " + damage.getMessage());
      default -> {
        targetFailingSinceNanos = null; // The target is not to blame for this time.
        retry(outcome.toString());
      }
    }
  }

  /** The same for the target, which has limited time to recover. */
  void targetFailed(Outcome outcome) {
    long now = parts.clock().monotonicNanos();
    long since = Objects.requireNonNullElse(targetFailingSinceNanos, now);
    targetFailingSinceNanos = since;
    int target = move.target().value();
    if (outcome instanceof Outcome.OfMove(MoveReply.Rejected(String reason))) {
      abandon(reason);
    } else if (outcome.equals(Outcome.Unavailable.DISK_FULL)) {
      abandon("the disk of group %d is full".formatted(target));
    } else if (now - since > TimeUnit.SECONDS.toNanos(TARGET_PATIENCE_SECONDS)) {
      abandon(
          "group %d accepted no data for %d seconds".formatted(target, TARGET_PATIENCE_SECONDS));
    } else {
      retry(outcome.toString());
    }
  }

  private void retry(String reason) {
    LOGGER.debug("{} will be retried: {}", this, reason);
    boolean isUrgent = isSealed && phase != MovePhase.CLEARING;
    retryMillis = (isUrgent ? SEALED_RETRY : RETRY).nextMillis(retryMillis);
    resumeAfter(retryMillis);
  }

  void resumeAfter(long millis) {
    endTurn();
    after(millis, this::resume);
  }

  /** Why the move has to be abandoned; null if it continues. Any thread. */
  @Nullable String stopReason() {
    TableDescriptor table = parts.catalog().find(tableName);
    String unfit = table == null ? null : MoveRules.unfit(table, mapId);
    String reason =
        failure != null ? failure : isCancelRequested ? "an operator asked for it" : unfit;
    return isSealed ? null : reason != null ? reason : parts.hindrance();
  }

  /** Runs {@code next} unless the move has to be abandoned. */
  void unlessStopped(Runnable next) {
    String reason = stopReason();
    if (reason == null) {
      next.run();
    } else {
      abandon(reason);
    }
  }

  /** Starts a phase, once tests no longer hold it. */
  void enter(MovePhase next, Runnable step) {
    phase = next;
    if (!parts.isHeld().test(next)) {
      step.run();
    } else if (next.compareTo(MovePhase.SEALING) <= 0) {
      after(HOLD_POLL_MILLIS, () -> unlessStopped(() -> enter(next, step)));
    } else {
      after(HOLD_POLL_MILLIS, () -> enter(next, step));
    }
  }

  /** Sends a step; its outcome is the job's next step. */
  void send(ReplicationGroupId group, MoveStep step, Consumer<Outcome> next) {
    submit(group, step, outcome -> after(0, () -> next.accept(outcome)));
  }

  /** Sends a step beside the job's steps. The callback must not block. */
  void submit(ReplicationGroupId group, MoveStep step, Consumer<Outcome> callback) {
    parts.submit(group, new GroupCommand.Move(mapId, step, callback));
  }

  private void store(UnaryOperator<PartitionMap> change, Runnable next) {
    inTurn(() -> {
      MovePlans.Edit edit = Objects.requireNonNull(turn);
      PartitionMap map = Objects.requireNonNull(Objects.requireNonNull(edit.table()).map(mapId));
      edit.store(change.apply(map), () -> after(0, next), this::storeFailed);
    });
  }

  private void inTurn(Runnable step) {
    parts
        .plans()
        .edit(
            tableName,
            edit -> {
              turn = edit;
              isFinished |= stored(edit.table()) == null;
              run(step);
            },
            () -> after(RETRY.maxMillis(), this::resume));
  }

  private void endTurn() {
    if (turn != null) {
      turn.end();
      turn = null;
    }
  }

  private @Nullable PartitionMove stored(@Nullable TableDescriptor table) {
    PartitionMap map = table == null ? null : table.map(mapId);
    return map == null
        ? null
        : map.moves().stream()
            .filter(each -> each.child().equals(move.child()))
            .findAny()
            .orElse(null);
  }

  /** Schedules the job's next step. Any thread. */
  void after(long millis, Runnable step) {
    if (millis == 0) {
      parts.scheduler().execute(() -> run(step));
    } else {
      parts.scheduler().schedule(() -> run(step), millis);
    }
  }

  private void run(Runnable step) {
    if (isOver()) {
      endTurn();
      cancelled.completeExceptionally(MoveRejectedException.notLeader());
      return;
    }
    try {
      step.run();
    } catch (RuntimeException defect) {
      if (!isOver()) {
        Defects.haltIfFatal(toString(), defect);
      }
      LOGGER.error("{} failed and will be resumed", this, defect);
      resumeAfter(RETRY.maxMillis());
    }
  }

  @Override
  public String toString() {
    return "the move of partition %d of table %s from group %d to group %d"
        .formatted(move.parent().value(), tableName, move.source().value(), move.target().value());
  }
}
