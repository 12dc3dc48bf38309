/**
 * Reads JSON according to the shapes of the API model, in one pass. {@code JsonProtocol} calls
 * {@link dev.partita.protocol.json.RequestReader}, which makes a {@link
 * dev.partita.protocol.json.StructureValue} from a request's body. JSON of the wrong type ends
 * reading with AWS's SerializationException. Attribute values that break DynamoDB's rules are
 * recorded in {@link dev.partita.protocol.json.AttributeProblems} and reported by later checks, in
 * AWS's order. Members that the model does not know are skipped.
 *
 * <p>Invariant: depth and memory are limited, whatever the body contains.
 */
@NullMarked
package dev.partita.protocol.json;

import org.jspecify.annotations.NullMarked;
