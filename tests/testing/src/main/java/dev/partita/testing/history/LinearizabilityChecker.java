package dev.partita.testing.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether a history is linearizable. Uses the search of Wing and Gong ("Testing and
 * verifying concurrent objects", 1993) and remembers visited states like Lowe ("Testing for
 * linearizability", 2017).
 */
public final class LinearizabilityChecker {

  private final long stepsMax;

  /**
   * @param stepsMax the maximum number of search steps for one item
   */
  public LinearizabilityChecker(long stepsMax) {
    this.stepsMax = stepsMax;
  }

  /**
   * Checks all items, which must not exist at first. Returns the first verdict that is not
   * linearizable.
   */
  public Verdict check(List<RecordedOperation> history) {
    SortedMap<String, List<RecordedOperation>> items = new TreeMap<>();
    for (RecordedOperation operation : history) {
      items.computeIfAbsent(operation.item(), item -> new ArrayList<>()).add(operation);
    }
    for (var item : items.entrySet()) {
      Verdict verdict = new Search(item.getKey(), item.getValue()).run();
      if (!(verdict instanceof Verdict.Linearizable)) {
        return verdict;
      }
    }
    return new Verdict.Linearizable();
  }

  /** A state of the search: the operations placed so far, and the content of the item. */
  private record Visited(BitSet placed, Optional<Long> number) {}

  /** A placed operation, and the content of the item before it. */
  private record Placed(int operation, Optional<Long> before) {}

  /** Searches an order of the operations on one item. */
  private final class Search {

    private final String item;
    private final List<RecordedOperation> operations;
    private final BitSet placed = new BitSet();
    private final Deque<Placed> order = new ArrayDeque<>();
    private final Set<Visited> visited = new HashSet<>();
    private Optional<Long> number = Optional.empty();
    private int mustBePlaced;
    private List<RecordedOperation> longest = List.of();

    Search(String item, List<RecordedOperation> operations) {
      this.item = item;
      this.operations =
          operations.stream()
              .filter(operation -> isKnown(operation) || !isRead(operation))
              .sorted((a, b) -> Long.compare(a.start(), b.start()))
              .toList();
      for (RecordedOperation operation : operations) {
        mustBePlaced += isKnown(operation) ? 1 : 0;
      }
    }

    /** Without a response a read says nothing. */
    private static boolean isRead(RecordedOperation operation) {
      return operation.operation() instanceof RegisterOperation.Read;
    }

    private static boolean isKnown(RecordedOperation operation) {
      return !(operation.outcome() instanceof Outcome.Unknown);
    }

    Verdict run() {
      long steps = 0;
      int next = 0;
      while (mustBePlaced > 0) {
        if (steps++ > stepsMax) {
          return new Verdict.GivenUp(item, steps);
        }
        int candidate = candidate(next);
        if (candidate >= 0) {
          next = place(candidate) ? 0 : candidate + 1;
          continue;
        }
        if (order.isEmpty()) {
          return new Verdict.Violated(item, longest, contradiction());
        }
        next = takeBack() + 1;
      }
      return new Verdict.Linearizable();
    }

    /**
     * The first operation, starting at {@code from}, that can be next: it is not placed, began
     * before any other unplaced one ended, and its response fits. -1 if there is none.
     */
    private int candidate(int from) {
      long firstEnd = firstEnd();
      for (int i = from; i < operations.size(); i++) {
        RecordedOperation operation = operations.get(i);
        if (operation.start() > firstEnd) {
          return -1;
        }
        if (!placed.get(i) && operation.operation().allows(number, operation.outcome())) {
          return i;
        }
      }
      return -1;
    }

    /** The earliest end of the unplaced operations. */
    private long firstEnd() {
      long first = Long.MAX_VALUE;
      for (int i = placed.nextClearBit(0); i < operations.size(); i = placed.nextClearBit(i + 1)) {
        RecordedOperation operation = operations.get(i);
        if (operation.start() > first) {
          break;
        }
        if (isKnown(operation)) {
          first = Math.min(first, operation.end());
        }
      }
      return first;
    }

    /** Places the operation, unless that leads to a state that was visited before. */
    private boolean place(int index) {
      RecordedOperation operation = operations.get(index);
      Optional<Long> before = number;
      Optional<Long> after = operation.operation().apply(before);
      placed.set(index);
      if (!visited.add(new Visited((BitSet) placed.clone(), after))) {
        placed.clear(index);
        return false;
      }
      order.push(new Placed(index, before));
      number = after;
      mustBePlaced -= isKnown(operation) ? 1 : 0;
      if (order.size() > longest.size()) {
        longest = inOrder();
      }
      return true;
    }

    private int takeBack() {
      Placed last = order.pop();
      placed.clear(last.operation());
      number = last.before();
      mustBePlaced += isKnown(operations.get(last.operation())) ? 1 : 0;
      return last.operation();
    }

    private List<RecordedOperation> inOrder() {
      List<RecordedOperation> inOrder = new ArrayList<>();
      order.descendingIterator().forEachRemaining(p -> inOrder.add(operations.get(p.operation())));
      return inOrder;
    }

    /**
     * The operations that were in progress when the first of them ended, after the longest order
     * found.
     */
    private List<RecordedOperation> contradiction() {
      List<RecordedOperation> rest =
          operations.stream().filter(operation -> !longest.contains(operation)).toList();
      long firstEnd =
          rest.stream()
              .filter(operation -> isKnown(operation))
              .mapToLong(RecordedOperation::end)
              .min()
              .orElse(Long.MAX_VALUE);
      return rest.stream().filter(operation -> operation.start() < firstEnd).toList();
    }
  }
}
