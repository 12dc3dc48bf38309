/**
 * What every other module stands on: time, byte strings, the check of invariants, and how nodes
 * talk. Depends on nothing but the JDK.
 */
@NullMarked
package dev.partita.base;

import org.jspecify.annotations.NullMarked;
