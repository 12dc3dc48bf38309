/**
 * Creates random operations for DynamoDB from a seed, as typed trees and as JSON requests. Called
 * by {@code comparison}; uses the types of {@code reference}.
 *
 * <p>There are only a few keys, attributes and values, so that operations often use the same items.
 *
 * <p>Invariant: the same seed gives the same operations, written in the same style.
 */
@NullMarked
package dev.partita.testing.generator;

import org.jspecify.annotations.NullMarked;
