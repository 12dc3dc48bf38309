/**
 * Makes typed requests from the members that were read. {@code JsonProtocol} calls it after the
 * constraints of the model have been checked. Each operation has one binding: those in this package
 * make the requests of {@code dev.partita.model.api} that clients send for every item; the others
 * belong to their {@link dev.partita.model.api.Operation}.
 *
 * <p>Invariant: a binding either honours or refuses every member of its structures. {@link
 * dev.partita.protocol.binding.RequestBindings} checks this at the start, so no member is ever
 * silently ignored.
 */
@NullMarked
package dev.partita.protocol.binding;

import org.jspecify.annotations.NullMarked;
