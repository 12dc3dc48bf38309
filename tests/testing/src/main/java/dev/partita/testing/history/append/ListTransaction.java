package dev.partita.testing.history.append;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One transaction in a history. Start and end are positions in a common order of all requests and
 * responses.
 *
 * @param number identifies the transaction in reports
 * @param start just before the first request was sent
 * @param end when the response had arrived; undefined for an unknown result
 * @param alone whether this is a read of a single item and not a transaction. Such a read may see a
 *     transaction's change of one item, while a later read does not yet see its change of another
 *     (developer guide, "Isolation levels for DynamoDB transactions"). Real time therefore orders
 *     it only with operations on the same list
 * @param actions in the order in which they take effect. Without the reads of an unknown
 *     transaction, except for content that it required
 */
public record ListTransaction(
    int number, long start, long end, Result result, boolean alone, List<ListAction> actions) {

  /** The result of a transaction. */
  public enum Result {
    /** The transaction took effect. */
    COMMITTED,
    /** The transaction has no effect and never will. */
    ABORTED,
    /** The result is unknown. */
    UNKNOWN
  }

  public ListTransaction {
    actions = List.copyOf(actions);
  }

  /** Cheap, because transactions are keys of many maps and contain long lists. */
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof ListTransaction that
            && number == that.number
            && start == that.start
            && end == that.end
            && result == that.result
            && alone == that.alone
            && actions.equals(that.actions));
  }

  @Override
  public String toString() {
    return (alone ? "R" : "T")
        + number
        + actions.stream().map(ListAction::toString).collect(Collectors.joining(", ", " [", "]"));
  }
}
