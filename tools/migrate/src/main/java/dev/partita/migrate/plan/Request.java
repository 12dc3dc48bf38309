package dev.partita.migrate.plan;

import dev.partita.base.Omissions;
import dev.partita.migrate.state.Pace;
import dev.partita.migrate.state.Selection;
import dev.partita.migrate.state.Side;
import java.util.Map;

/**
 * What a user asks of {@code start}. What is not given is empty or 0, and comes from the state
 * directory or the defaults.
 *
 * @param tables the target's name for each source table
 * @param enablesStreams whether a missing stream may be enabled on the source
 * @param allowsUnseen whether a mask may name an attribute that the first items lack
 * @param omissions whether the target may lack settings of the source
 */
public record Request(
    Side from,
    Side to,
    Map<String, String> tables,
    Pace pace,
    Selection selection,
    boolean enablesStreams,
    boolean allowsUnseen,
    Omissions omissions) {}
