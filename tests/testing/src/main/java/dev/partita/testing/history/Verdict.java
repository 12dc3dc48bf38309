package dev.partita.testing.history;

import java.util.List;

/** Whether a history is linearizable. */
public sealed interface Verdict {

  /** An order of the operations explains all responses. */
  record Linearizable() implements Verdict {}

  /**
   * No order explains all responses.
   *
   * @param item the item with the contradiction
   * @param explained the longest possible order of its operations
   * @param contradiction operations of which one would have to be next, but none can be
   */
  record Violated(
      String item, List<RecordedOperation> explained, List<RecordedOperation> contradiction)
      implements Verdict {
    public Violated {
      explained = List.copyOf(explained);
      contradiction = List.copyOf(contradiction);
    }
  }

  /** The search was stopped after this number of steps. */
  record GivenUp(String item, long steps) implements Verdict {}
}
