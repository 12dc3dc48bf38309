package dev.partita.engine.balance;

import java.util.List;

/**
 * A data group as the planner sees it. A partition that is moving counts for its target.
 *
 * @param load see {@link PartitionLoad#load}
 * @param partitions those that may be moved or split; not necessarily all
 * @param isBusy whether a move or split is under way in it
 * @param isMeasured false while its load is uncertain, shortly after a change
 * @param isAvoided whether it must not receive partitions, because a move to it has failed
 */
record GroupLoad(
    int id,
    long bytes,
    double load,
    List<PartitionLoad> partitions,
    boolean isBusy,
    boolean isMeasured,
    boolean isAvoided) {}
