/**
 * Migrates data directories from format 1 to format 2 before a node opens them. Both layouts are
 * spelled out here instead of shared with the engine, so that the output stays format 2 when the
 * engine's encoders change.
 */
@NullMarked
package dev.partita.server.migration;

import org.jspecify.annotations.NullMarked;
