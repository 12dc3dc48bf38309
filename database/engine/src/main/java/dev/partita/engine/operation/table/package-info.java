/**
 * Requests about tables: their creation, change and end, indexes, streams, time to live, tags and
 * limits. What is allowed is decided here and in {@link dev.partita.engine.operation.table.schema};
 * {@link dev.partita.engine.controlplane.ControlPlane} carries it out. Called by {@link
 * dev.partita.engine.Engine}.
 */
@NullMarked
package dev.partita.engine.operation.table;

import org.jspecify.annotations.NullMarked;
