/**
 * Keeps several entries of a group's writer in flight: which batches a new one is evaluated on,
 * when it may start, and in which order the outcomes are reported. See {@code
 * docs/internals/replication.md}.
 */
@Internal
@NullMarked
package dev.partita.engine.pipeline;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
