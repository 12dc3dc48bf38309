/**
 * The life cycle of one replica: whether it may start, vote, serve or be replaced.
 *
 * <p>States and events are values, and the transition function does no I/O. The parent package
 * reports events and acts on the resulting state. See {@code docs/internals/replication.md}.
 */
@Internal
@NullMarked
package dev.partita.replication.ratis.lifecycle;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
