package dev.partita.engine.scrub;

/**
 * What a check found in one index.
 *
 * @param kind of index, in a word
 * @param skipped why it was not checked; empty if it was
 * @param rows rows found in the index
 * @param rowsExpected rows that the table's items should have there; items written during the check
 *     may not be counted
 */
public record IndexResult(
    String name,
    String kind,
    String skipped,
    long rows,
    long rowsExpected,
    long missing,
    long superfluous,
    long different) {}
