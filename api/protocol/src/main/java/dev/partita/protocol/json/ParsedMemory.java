package dev.partita.protocol.json;

import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;

/**
 * Counts the memory of a request's values while they are read and charges it to a budget in steps,
 * so that reading stops before memory runs out. The length of the body is already charged by its
 * receiver, so that much is free, plus a little more: small requests charge nothing. No handler may
 * therefore keep a large body once it is parsed.
 */
final class ParsedMemory {
  private static final int FREE_BYTES = 8 << 10;
  private static final int STEP_BYTES = 64 << 10;

  private final MemoryBudget budget;
  private long left;

  ParsedMemory(MemoryBudget budget, int bodyBytes) {
    this.budget = budget;
    this.left = (long) bodyBytes + FREE_BYTES;
  }

  /**
   * Counts memory that was used or is about to be used.
   *
   * @throws ApiException a retryable error if the budget is used up
   */
  void add(long bytes) {
    left -= bytes;
    if (left < 0) {
      charge();
    }
  }

  private void charge() {
    long step = Math.max(STEP_BYTES, -left);
    if (!budget.charge(step)) {
      throw new ApiException(ApiError.overloaded());
    }
    left += step;
  }
}
