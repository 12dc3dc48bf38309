/** Tests of reads. */
@NullMarked
package dev.partita.engine.operation.read;

import org.jspecify.annotations.NullMarked;
