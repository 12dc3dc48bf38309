/** Tests of the call to the metadata leader. */
@NullMarked
package dev.partita.engine.leadercall;

import org.jspecify.annotations.NullMarked;
