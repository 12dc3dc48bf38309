/**
 * PartiQL: ExecuteStatement, BatchExecuteStatement and ExecuteTransaction. A statement becomes
 * reads and writes of the packages {@code read} and {@code write}, with the errors, capacity and
 * order that AWS has for statements. Called by {@link dev.partita.engine.Engine}.
 */
@NullMarked
package dev.partita.engine.operation.statement;

import org.jspecify.annotations.NullMarked;
