package dev.partita.engine.feed;

import dev.partita.engine.change.VersionedWrite;
import java.util.List;

/**
 * What became of the writes of {@link TableReplica#merge}.
 *
 * @param applied writes that replaced the stored version
 * @param lost writes that met a greater version of another region
 * @param duplicates writes that were merged before, or superseded by their own region
 * @param held writes more than 500 ms ahead of this region's clock, which must be sent again
 */
public record MergeReport(int applied, int lost, int duplicates, List<VersionedWrite> held) {}
