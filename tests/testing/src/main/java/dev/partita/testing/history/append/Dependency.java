package dev.partita.testing.history.append;

/**
 * A reason why one transaction must come after another.
 *
 * @param list the list that shows it; empty for real time
 * @param element the element that shows it; undefined for real time
 */
record Dependency(ListTransaction from, ListTransaction to, Kind kind, String list, long element) {

  /** The kinds of dependencies. */
  enum Kind {
    /** The second transaction appended after the first. */
    WRITE_AFTER_WRITE,
    /** The second transaction read what the first appended. */
    READ_AFTER_WRITE,
    /** The second transaction began after the first had ended. */
    REAL_TIME,
    /** The second transaction appended an element that the first did not see. */
    WRITE_AFTER_READ
  }

  /** The dependency as text. */
  String describe() {
    String reason =
        switch (kind) {
          case WRITE_AFTER_WRITE ->
              "ww: T%d appended %d to %s after what T%d appended"
                  .formatted(to.number(), element, list, from.number());
          case READ_AFTER_WRITE ->
              "wr: T%d saw %d in %s, which T%d appended"
                  .formatted(to.number(), element, list, from.number());
          case REAL_TIME ->
              "rt: T%d began at %d, when T%d had ended at %d"
                  .formatted(to.number(), to.start(), from.number(), from.end());
          case WRITE_AFTER_READ ->
              "rw: T%d did not see %d in %s, which T%d appended"
                  .formatted(from.number(), element, list, to.number());
        };
    return from + " before " + to + "\n      " + reason;
  }
}
