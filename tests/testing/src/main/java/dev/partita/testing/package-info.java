/** What tests of servers need of the machine. */
@NullMarked
package dev.partita.testing;

import org.jspecify.annotations.NullMarked;
