/**
 * The subset of CBOR (RFC 8949) that DAX uses. The protocol has no framing and nests CBOR in byte
 * strings, so it needs a resumable scanner and access to raw slices, which libraries do not offer.
 */
@NullMarked
package dev.partita.dax.cbor;

import org.jspecify.annotations.NullMarked;
