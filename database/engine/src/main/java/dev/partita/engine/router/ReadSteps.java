package dev.partita.engine.router;

import dev.partita.engine.group.Group;
import dev.partita.engine.group.NotLeadingException;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a request read in steps. On the way to another node and back it holds no thread: when the
 * answer is there, the rest of the request takes its turn on the read pool again.
 */
public final class ReadSteps {
  private final ReadPool pool;
  private final ReadFlow flow;

  /** Steps that take their turns in {@code flow}. */
  public ReadSteps(ReadPool pool, ReadFlow flow) {
    this.pool = pool;
    this.flow = flow;
  }

  /**
   * Takes steps one after another. Steps that need no other node all run on the calling thread.
   *
   * @param next begins a step, which may touch the disk; null after the last
   * @return done after the last step, or failed as the first that fails
   */
  public CompletableFuture<Void> each(Supplier<@Nullable CompletableFuture<?>> next) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    take(next, done);
    return done;
  }

  /**
   * Starts a strongly consistent read of {@code group}. If its leader is here but has no lease, the
   * read waits without a thread, and then runs on the pool.
   */
  public <T> CompletableFuture<T> leased(Group group, Function<Group, CompletableFuture<T>> read) {
    CompletableFuture<Boolean> renewal =
        group instanceof ReplicationGroup here ? here.reads().leaseRenewal() : null;
    if (renewal == null) {
      return read.apply(group);
    }
    return renewal.thenCompose(isRenewed -> {
      CompletableFuture<Boolean> turn = new CompletableFuture<>();
      CompletableFuture<T> result = turn.thenCompose(_ -> read.apply(group));
      if (!isRenewed) {
        turn.completeExceptionally(new NotLeadingException());
      } else if (!pool.tryExecute(flow, () -> turn.complete(true))) {
        turn.completeExceptionally(new ApiException(ApiError.overloaded()));
      }
      return result;
    });
  }

  private void take(Supplier<@Nullable CompletableFuture<?>> next, CompletableFuture<Void> done) {
    try {
      for (CompletableFuture<?> step = next.get(); step != null; step = next.get()) {
        if (!step.isDone()) {
          var _ = step.whenComplete((_, failure) -> resume(failure, next, done));
          return;
        }
        if (step.isCompletedExceptionally()) {
          done.completeExceptionally(step.exceptionNow());
          return;
        }
      }
      done.complete(null);
    } catch (RuntimeException failure) {
      done.completeExceptionally(failure);
    }
  }

  private void resume(
      @Nullable Throwable failure,
      Supplier<@Nullable CompletableFuture<?>> next,
      CompletableFuture<Void> done) {
    if (failure != null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
      done.completeExceptionally(cause == null ? failure : cause);
    } else if (!pool.tryExecute(flow, () -> take(next, done))) {
      done.completeExceptionally(new ApiException(ApiError.overloaded()));
    }
  }
}
