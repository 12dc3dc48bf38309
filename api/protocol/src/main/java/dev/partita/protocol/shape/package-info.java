/**
 * The API model at run time: the operations and the shapes of their requests with every constraint.
 * It is loaded from the text that the build generates from the official model and its overlay.
 * {@code json}, {@code binding} and {@code validation} use it to read and check requests.
 *
 * <p>Invariant: immutable after {@link dev.partita.protocol.shape.ApiModel#load}.
 */
@NullMarked
package dev.partita.protocol.shape;

import org.jspecify.annotations.NullMarked;
