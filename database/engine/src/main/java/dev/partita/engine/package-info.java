/**
 * The database behind one door: {@link dev.partita.engine.Engine} takes each request of the API and
 * hands it to the class in {@code operation} that carries it out. {@code server} wires it and calls
 * it through {@link dev.partita.model.api.Database}. docs/internals/architecture.md has the rooms,
 * floor by floor.
 */
@NullMarked
package dev.partita.engine;

import org.jspecify.annotations.NullMarked;
