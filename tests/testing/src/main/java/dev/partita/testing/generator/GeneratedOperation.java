package dev.partita.testing.generator;

import dev.partita.testing.reference.Operation;

/**
 * An operation, and a seed for the way its request is written.
 *
 * @param operation the operation
 * @param style decides on placeholders, spaces, parentheses, letter case and the spelling of
 *     numbers
 */
public record GeneratedOperation(Operation operation, long style) {}
