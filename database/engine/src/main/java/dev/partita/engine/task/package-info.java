/**
 * Runs background tasks that only one node of a cluster may run at a time. A {@link
 * dev.partita.engine.task.TaskRunner} creates its task when this node gains an {@link
 * dev.partita.engine.task.Ownership}, such as the leadership of the metadata group, and discards it
 * when the ownership ends. The engine's loops and the services use it. It has no threads of its
 * own: all steps run on the caller's scheduler, so a simulation can drive them.
 *
 * <p>Invariants: a task instance serves one ownership; its steps never overlap; no step starts
 * after the ownership is known to be over. A node can be deposed without knowing it, so a step must
 * fence its effects with the ownership's epoch, or confirm the ownership before it acts.
 */
@Internal
@NullMarked
package dev.partita.engine.task;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
