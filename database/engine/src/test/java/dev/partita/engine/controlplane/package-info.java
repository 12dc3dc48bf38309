/** Tests of the metadata service over stores and logs in memory. */
@NullMarked
package dev.partita.engine.controlplane;

import org.jspecify.annotations.NullMarked;
