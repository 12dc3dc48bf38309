package dev.partita.engine.transaction;

/**
 * Lets tests pause transactions while they hold their items, a state that is otherwise too short to
 * observe. The methods are called often and must be quick.
 */
public interface TransactionFaults {
  /** Nothing is disturbed. */
  TransactionFaults NONE = new TransactionFaults() {};

  /**
   * Whether the coordinator of a transaction that begins is to be stopped by {@link #hold}; then it
   * goes through both phases, also if all its items are in one group.
   */
  default boolean holds(Transaction transaction) {
    return false;
  }

  /**
   * Whether any transactions are held, here or on other nodes: then the recovery leaves those alone
   * that seem to have no coordinator.
   */
  default boolean holdsAny() {
    return false;
  }

  /**
   * Receives the step that commits a transaction whose items are all locked; runs it now or later,
   * on any thread. Called only if {@link #holds} was true when the transaction began.
   */
  default void hold(Transaction transaction, Runnable decide) {
    decide.run();
  }
}
