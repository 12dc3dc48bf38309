/**
 * Runs a steady load on a secured cluster for a long time. {@link Load} sends the requests, {@link
 * Model} knows what they must return, and {@link Level} decides whether a node's use of resources
 * grows. The model's size depends on the number of keys, not on the length of the run.
 */
@NullMarked
package dev.partita.conformance.endurance;

import org.jspecify.annotations.NullMarked;
