/**
 * A cluster grows under load. {@link dev.partita.conformance.growth.Operator} gives the commands
 * for groups and moves, also in the tests that inject faults.
 */
@NullMarked
package dev.partita.conformance.growth;

import org.jspecify.annotations.NullMarked;
