/**
 * What CreateTable, UpdateTable and TagResource may ask for: AWS's rules for keys, indexes,
 * streams, capacity and tags, each with AWS's error, and the schema and settings that follow from a
 * request. Called by the operations of {@link dev.partita.engine.operation.table}; changes nothing.
 */
@NullMarked
package dev.partita.engine.operation.table.schema;

import org.jspecify.annotations.NullMarked;
