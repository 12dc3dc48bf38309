package dev.partita.testing.history;

/**
 * One operation in a history. Start and end are positions in a common order of all requests and
 * responses, without duplicates.
 *
 * @param item the item of the operation
 * @param start just before the request was sent
 * @param end when the response had arrived; undefined for an unknown outcome
 */
public record RecordedOperation(
    String item, long start, long end, RegisterOperation operation, Outcome outcome) {}
