package dev.partita.engine.group;

import java.util.List;

/**
 * A part of a partition's change log, with what was known of the partition before and after it was
 * read.
 */
public record ChangesPart(
    PartitionFigures before, List<LoggedChange> changes, PartitionFigures after) {}
