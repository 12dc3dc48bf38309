package dev.partita.engine.move;

import dev.partita.base.Clock;
import dev.partita.base.Scheduler;
import dev.partita.engine.controlplane.MovePlans;
import dev.partita.engine.group.Groups;
import dev.partita.engine.metadata.TableCatalog;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the jobs of all moves share.
 *
 * @param hindrance why no partition may be copied; null if they may
 */
record MoveParts(
    TableCatalog catalog,
    Groups groups,
    MovePlans plans,
    Scheduler scheduler,
    Clock clock,
    Bandwidth bandwidth,
    @Nullable String hindrance,
    Predicate<MovePhase> isHeld,
    Consumer<MoveEnding> ended) {}
