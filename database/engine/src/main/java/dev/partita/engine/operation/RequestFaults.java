package dev.partita.engine.operation;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes requests fail on purpose, so that applications can test how they handle it. Called for
 * every request: the methods must be quick.
 */
public interface RequestFaults {

  /** How a request fails before anything is done. */
  enum Fault {
    /** The table's throughput is exceeded. */
    THROTTLE,
    /** A transaction holds an item. */
    CONFLICT,
    /** An internal server error. */
    ERROR
  }

  /**
   * A fault that a request meets.
   *
   * @param tableName the table for which the fault was set
   */
  record ForcedFault(Fault fault, String tableName) {}

  /** Whether no request fails. */
  boolean isQuiet();

  /**
   * Finds the fault that a request meets.
   *
   * @param next takes the fault, null for none; at once, or later if another node counts the faults
   */
  void before(RequestTarget target, Consumer<@Nullable ForcedFault> next);

  /**
   * Finds out whether a request that was carried out is answered as if it had failed.
   *
   * @param next as above
   */
  void afterwards(RequestTarget target, Consumer<Boolean> next);

  /**
   * How many of the parts of a batch for a table are carried out; the others are returned
   * unprocessed.
   */
  int carriedOut(String tableName, int size);
}
