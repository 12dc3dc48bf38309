/** Tests of the balancer against imaginary clusters. */
@NullMarked
package dev.partita.engine.balance;

import org.jspecify.annotations.NullMarked;
