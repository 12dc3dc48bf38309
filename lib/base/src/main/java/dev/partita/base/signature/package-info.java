/**
 * The parts of AWS Signature Version 4 that signers ({@code client}) and verifiers ({@code access})
 * must compute alike: the canonical path and query, the string to sign and the signing key.
 */
@NullMarked
package dev.partita.base.signature;

import org.jspecify.annotations.NullMarked;
