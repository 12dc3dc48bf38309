/**
 * Which nodes a cluster has, and which of them should have the replicas of each group. The metadata
 * group stores both; {@code docs/operate/cluster.md} explains how nodes come and go.
 */
@NullMarked
package dev.partita.engine.membership;

import org.jspecify.annotations.NullMarked;
