package dev.partita.client.bulk;

import dev.partita.client.ApiException;
import java.io.IOException;

/** Retries for about two minutes after throttling, server failures and broken connections. */
public final class LimitedRetries implements RetryPolicy {
  private static final int RETRIES_MAX = 20;

  /** If the server has never responded, the address is probably wrong, and retries do not help. */
  private volatile boolean wasReached;

  @Override
  public boolean allows(IOException failure, int retries) {
    if (failure instanceof ApiException refused) {
      wasReached = true;
      return refused.isTransient() && retries < RETRIES_MAX;
    }
    return wasReached && retries < RETRIES_MAX;
  }

  @Override
  public void succeeded() {
    wasReached = true;
  }
}
