/**
 * Brings the replicas of groups where they should be. Each class compares what should be with what
 * is, takes one step, and looks again: nothing else is stored, so a crash between two steps does no
 * harm. {@code docs/operate/cluster.md} explains how nodes come and go.
 */
@NullMarked
package dev.partita.engine.placement;

import org.jspecify.annotations.NullMarked;
