/**
 * Translates between the DAX protocol and DynamoDB JSON. Values are transcoded without a tree and
 * without DynamoDB's validation, which is left to the backend, so that errors are the same as over
 * HTTP.
 *
 * <p>AWS does not document the protocol. It is inferred from what AWS's clients send and accept.
 */
@NullMarked
package dev.partita.dax.codec;

import org.jspecify.annotations.NullMarked;
