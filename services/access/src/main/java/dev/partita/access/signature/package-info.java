/**
 * AWS Signature Version 4: parsing, the canonical request and signing keys, with AWS's errors in
 * AWS's order. It knows no identities; {@code access.gate} looks up the secret. Work is linear in
 * the size of the request, and signatures are compared in constant time.
 */
@NullMarked
package dev.partita.access.signature;

import org.jspecify.annotations.NullMarked;
