package dev.partita.testing.history;

import dev.partita.testing.reference.Reply;
import java.util.List;

/** The outcome of a transaction, as far as its client knows it. */
public sealed interface TransactionOutcome {

  /** The transaction took effect. */
  record Done(Reply reply) implements TransactionOutcome {}

  /**
   * The transaction has no effect and never will.
   *
   * @param codes the codes of the reasons, one for each action; a single one if the request as a
   *     whole failed
   */
  record Cancelled(List<String> codes) implements TransactionOutcome {
    public Cancelled {
      codes = List.copyOf(codes);
    }
  }

  /** The outcome is unknown. */
  record Unknown() implements TransactionOutcome {}
}
