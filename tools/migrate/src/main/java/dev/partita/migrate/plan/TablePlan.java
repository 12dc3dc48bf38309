package dev.partita.migrate.plan;

import dev.partita.client.JsonTree;
import dev.partita.migrate.remote.TableShape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the checks found out about one table.
 *
 * @param create the request for the target table; null if an empty one exists
 * @param shards the open shards of the stream; 0 if there is none
 * @param leftOut settings that the target will lack
 * @param echoes what {@code --reverse} would fire again
 */
public record TablePlan(
    TableShape source,
    String target,
    @Nullable JsonTree create,
    long shards,
    List<String> leftOut,
    List<String> echoes) {}
