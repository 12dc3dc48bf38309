/** Tests of what nodes say to each other. */
@NullMarked
package dev.partita.engine.cluster;

import org.jspecify.annotations.NullMarked;
