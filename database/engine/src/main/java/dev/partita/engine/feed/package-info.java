/**
 * The partition feed: subscribe to a table, scan it, follow its changes, find the idle ones among
 * many tables, and load items. All methods block, so callers bring their own threads.
 */
@NullMarked
package dev.partita.engine.feed;

import org.jspecify.annotations.NullMarked;
