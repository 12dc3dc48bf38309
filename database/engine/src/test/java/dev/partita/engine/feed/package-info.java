/** Tests of the partition feed and of replicas of global tables, over stores in memory. */
@NullMarked
package dev.partita.engine.feed;

import org.jspecify.annotations.NullMarked;
