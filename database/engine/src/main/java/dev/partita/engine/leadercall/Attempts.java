package dev.partita.engine.leadercall;

import dev.partita.base.Transport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The attempts of one retrying call. At most one is in flight. */
final class Attempts<T> {
  /** Together they outlast an election. */
  static final int RETRIES_MAX = 20;

  static final int RETRY_MILLIS = 250;

  private final Consumer<Consumer<CallResult<T>>> attempt;
  private final RetryPolicy policy;

  /** Null once the call has ended, so that the pending deadline does not retain the caller. */
  private @Nullable Consumer<CallResult<T>> end;

  /** The result of the call if no further attempt is made. */
  private @Nullable CallResult<T> result;

  private boolean isInFlight;
  private int retries;

  Attempts(
      Consumer<Consumer<CallResult<T>>> attempt, RetryPolicy policy, Consumer<CallResult<T>> end) {
    this.attempt = attempt;
    this.policy = policy;
    this.end = end;
  }

  void start() {
    next();
    if (!hasEnded()) {
      policy.scheduler().schedule(this::finish, policy.deadlineMillis());
    }
  }

  private synchronized boolean hasEnded() {
    return end == null;
  }

  private void next() {
    synchronized (this) {
      if (hasEnded()) {
        return;
      }
      isInFlight = true;
    }
    attempt.accept(this::attempted);
  }

  private void attempted(CallResult<T> latest) {
    boolean isRetried;
    synchronized (this) {
      if (hasEnded()) {
        return;
      }
      isInFlight = false;
      // An attempt that was not executed says nothing about an earlier one that may have been.
      if (!(latest instanceof CallResult.NotExecuted && result instanceof CallResult.Unknown)) {
        result = latest;
      }
      isRetried = isSafeToRepeat(latest) && retries++ < RETRIES_MAX;
    }
    if (isRetried) {
      policy.scheduler().schedule(this::next, RETRY_MILLIS);
    } else {
      finish();
    }
  }

  private boolean isSafeToRepeat(CallResult<T> latest) {
    return switch (latest) {
      case CallResult.Answered<T> _ -> false;
      case CallResult.NotExecuted<T> _ -> true;
      case CallResult.Unknown<T> _ -> policy.isIdempotent();
    };
  }

  private void finish() {
    Consumer<CallResult<T>> caller;
    CallResult<T> last;
    synchronized (this) {
      caller = end;
      last = isInFlight ? null : result;
      end = null;
      result = null;
    }
    if (caller != null) {
      caller.accept(last == null ? LeaderCall.noResponse(Transport.Reason.TIMEOUT) : last);
    }
  }
}
