package dev.partita.testing.history.append;

/**
 * A violation of the promises of transactions.
 *
 * @param kind its class
 * @param explanation the transactions and the error, as text
 */
public record Anomaly(Kind kind, String explanation) {

  /** Classes of anomalies. Cycles are classified according to Adya, with and without real time. */
  public enum Kind {
    /** A list contains an element that no transaction appended. */
    UNKNOWN_ELEMENT("an element from nowhere"),
    /** A list contains an element twice: an append took effect twice. */
    DUPLICATE_ELEMENT("an element twice"),
    /** A transaction does not see its own changes. */
    INTERNAL("a transaction that contradicts itself"),
    /** Neither of two reads of the same list is the beginning of the other. */
    INCOMPATIBLE_ORDER("two orders of one list"),
    /** A read of an element that an aborted transaction appended. */
    G1A("G1a, aborted read"),
    /** A read that sees only a part of another transaction's appends. */
    G1B("G1b, intermediate read"),
    /** A cycle of write dependencies. */
    G0("G0, dirty write"),
    /** A cycle of write and read dependencies. */
    G1C("G1c, circular information flow"),
    /** A cycle with one anti-dependency: a read of two different states. */
    G_SINGLE("G-single, read skew"),
    /** A cycle with several anti-dependencies: write skew. */
    G2("G2, anti-dependency cycle"),
    /** A cycle of write dependencies and real time. */
    G0_REAL_TIME("G0 with real time"),
    /** A cycle of write dependencies, read dependencies and real time. */
    G1C_REAL_TIME("G1c with real time"),
    /** A cycle with one anti-dependency and real time: a stale read or a lost write. */
    G_SINGLE_REAL_TIME("G-single with real time, stale read"),
    /** A cycle with several anti-dependencies and real time. */
    G2_REAL_TIME("G2 with real time");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  @Override
  public String toString() {
    return kind.words + ": " + explanation;
  }
}
