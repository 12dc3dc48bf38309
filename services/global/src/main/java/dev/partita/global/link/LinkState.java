package dev.partita.global.link;

/**
 * One node's view of its link to another region.
 *
 * @param connected whether requests can be sent now; false while a test control cuts the link
 * @param clockAheadMillis how far the other region's clock is ahead; negative if it is behind, and
 *     0 if it has not been measured
 * @param detail for operators: the address in use, or why the link is down, paused or delayed
 */
public record LinkState(boolean connected, long clockAheadMillis, String detail) {}
