package dev.partita.engine.controlplane;

import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiResponse;
import org.jspecify.annotations.Nullable;

/** Keeps the answer to a request; fails if there are two. */
public final class Answer implements ApiCallback {
  private boolean isThere;
  private @Nullable ApiError error;

  @Override
  public void completed(ApiResponse response) {
    take();
  }

  @Override
  public void failed(ApiError reason) {
    take();
    error = reason;
  }

  private void take() {
    if (isThere) {
      throw new AssertionError("answered twice");
    }
    isThere = true;
  }

  @Override
  public boolean isAbandoned() {
    return false;
  }

  boolean isThere() {
    return isThere;
  }

  /** Null if there is no answer yet, or a good one. */
  @Nullable ApiError error() {
    return error;
  }
}
