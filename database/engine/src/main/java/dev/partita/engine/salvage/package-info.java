/**
 * Restores the tables and items of a damaged node in a new one. Called by {@code server} for {@code
 * partita admin salvage}; no node serves requests meanwhile.
 *
 * <p>Items are written as clients would write them, so that counts and local indexes are right;
 * what else follows from items is made by the new node's first start. Nothing of the damaged node
 * is changed.
 */
@NullMarked
package dev.partita.engine.salvage;

import org.jspecify.annotations.NullMarked;
