/**
 * A small in-memory model of DynamoDB that knows the correct response to every operation. Used by
 * {@code comparison} and by tests.
 *
 * <p>It is written to be obviously correct, not fast, and shares no class with the product. It has
 * no parser: operations are typed trees ({@link dev.partita.testing.reference.Operation}), which
 * the package {@code generator} also writes as JSON requests for a server.
 *
 * <p>Invariants: a model is used by one thread; a refused operation changes nothing; if AWS's
 * behaviour is uncertain, the model throws {@link dev.partita.testing.reference.UndecidedException}
 * before it has changed anything, and the comparison skips the operation.
 */
@NullMarked
package dev.partita.testing.reference;

import org.jspecify.annotations.NullMarked;
