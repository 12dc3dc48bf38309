/**
 * All checks of a request that need no table, in AWS's order and words. {@code JsonProtocol} first
 * calls {@link dev.partita.protocol.validation.ConstraintChecker} for the constraints of the API
 * model, whose violations are reported together, then {@link
 * dev.partita.protocol.validation.RequestChecks} for the rules between members and the attribute
 * values, of which the first violation is reported. The engine parses expressions.
 *
 * <p>Invariant: a request that passes is valid unless its tables or items decide otherwise.
 */
@NullMarked
package dev.partita.protocol.validation;

import org.jspecify.annotations.NullMarked;
