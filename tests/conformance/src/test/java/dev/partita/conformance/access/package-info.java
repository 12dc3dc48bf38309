/** Tests of authentication over HTTP: signatures, modes, keys and temporary credentials. */
@NullMarked
package dev.partita.conformance.access;

import org.jspecify.annotations.NullMarked;
