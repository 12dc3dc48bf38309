/**
 * Pauses threads of replication and the engine at lock boundaries and hand-offs, to vary their
 * order.
 *
 * <p>{@link dev.partita.testing.schedule.PauseAgent} inserts the pause points while classes load,
 * so the product contains none. A pause changes nothing else: every schedule that it produces could
 * also come from the operating system.
 */
@NullMarked
package dev.partita.testing.schedule;

import org.jspecify.annotations.NullMarked;
