package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.base.HybridLogicalClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The transactions of a group, including the changes of a batch so far. */
final class TransactionDraft {
  private final TransactionState state;
  private final MapDraft<TransactionId, PreparedTransaction> held;
  private final MapDraft<Bytes, TransactionId> locks;
  private final MapDraft<Bytes, TransactionId> claims;
  private final MapDraft<TransactionId, LedgerDecision> decisions;
  private final MapDraft<Bytes, TokenRecord> tokens;
  private long heldBytes;

  /** A draft on top of those of the batches in flight, newest first. */
  TransactionDraft(TransactionState state, List<TransactionDraft> earlier) {
    this.state = state;
    this.heldBytes = earlier.isEmpty() ? state.heldBytes : earlier.getFirst().heldBytes;
    this.held = new MapDraft<>(state.held, earlier, draft -> draft.held);
    this.locks = new MapDraft<>(state.locks, earlier, draft -> draft.locks);
    this.claims = new MapDraft<>(state.claims, earlier, draft -> draft.claims);
    this.decisions = new MapDraft<>(state.decisions, earlier, draft -> draft.decisions);
    this.tokens = new MapDraft<>(Map.of(), earlier, draft -> draft.tokens);
  }

  @Nullable PreparedTransaction held(TransactionId id) {
    return held.get(id);
  }

  boolean isLocked(byte[] key) {
    return locks.get(Bytes.wrap(key)) != null;
  }

  /** The transaction that has claimed a token; null if none has. */
  @Nullable PreparedTransaction claimant(Bytes tokenName) {
    TransactionId id = claims.get(tokenName);
    return id == null ? null : held.get(id);
  }

  @Nullable LedgerDecision decision(TransactionId id) {
    return decisions.get(id);
  }

  /** The transactions committed within a millisecond that some group may not have finished. */
  List<CommittedTransaction> unfinished(long committedAtMillis) {
    List<CommittedTransaction> unfinished = new ArrayList<>();
    decisions.forEach((id, decision) -> {
      if (decision instanceof LedgerDecision.Committed(long time, var participants)
          && HybridLogicalClock.wallMillis(time) == committedAtMillis) {
        unfinished.add(new CommittedTransaction(id, time, participants));
      }
    });
    return unfinished;
  }

  /** A token that this batch or one in flight has stored; null if none has. */
  @Nullable TokenRecord token(Bytes name) {
    return tokens.get(name);
  }

  /**
   * Whether another transaction fits into {@code bytesMax} with all that are held, or is the only
   * one.
   */
  boolean hasRoom(PreparedTransaction transaction, long bytesMax) {
    return heldBytes == 0 || heldBytes + transaction.memoryBytes() <= bytesMax;
  }

  void hold(PreparedTransaction transaction) {
    held.put(transaction.id(), transaction);
    heldBytes += transaction.memoryBytes();
    for (PreparedItem item : transaction.items()) {
      locks.put(Bytes.wrap(item.key()), transaction.id());
    }
    if (transaction.token() != null) {
      claims.put(transaction.token().name(), transaction.id());
    }
  }

  void release(PreparedTransaction transaction) {
    held.remove(transaction.id());
    heldBytes -= transaction.memoryBytes();
    for (PreparedItem item : transaction.items()) {
      locks.remove(Bytes.wrap(item.key()));
    }
    if (transaction.token() != null) {
      claims.remove(transaction.token().name());
    }
  }

  void decide(TransactionId id, LedgerDecision decision) {
    decisions.put(id, decision);
  }

  void forget(TransactionId id) {
    decisions.remove(id);
  }

  void store(Bytes tokenName, TokenRecord token) {
    tokens.put(tokenName, token);
  }

  void apply() {
    state.heldBytes = heldBytes;
    held.apply();
    locks.apply();
    claims.apply();
    decisions.apply();
  }
}
