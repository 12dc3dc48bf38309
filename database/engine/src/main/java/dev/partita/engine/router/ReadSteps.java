package dev.partita.engine.router;

import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import java.util.concurrent.CompletableFuture;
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
      done.completeExceptionally(failure);
    } else if (!pool.tryExecute(flow, () -> take(next, done))) {
      done.completeExceptionally(new ApiException(ApiError.overloaded()));
    }
  }
}
