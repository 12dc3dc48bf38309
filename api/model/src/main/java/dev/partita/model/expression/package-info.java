/**
 * DynamoDB's expressions and their legacy forms. They are parsed once, bound to the placeholders of
 * one request, and evaluated on the old item. The engine calls {@link
 * dev.partita.model.expression.ExpressionCompiler} and the Legacy classes while it plans a request.
 * Writers and readers then evaluate the bound objects.
 *
 * <p>Invariants: every error in the request is an {@link
 * dev.partita.model.expression.ExpressionException} with AWS's message; no expression can overflow
 * the stack, because parsers limit the depth; bound objects are immutable.
 */
@NullMarked
package dev.partita.model.expression;

import org.jspecify.annotations.NullMarked;
