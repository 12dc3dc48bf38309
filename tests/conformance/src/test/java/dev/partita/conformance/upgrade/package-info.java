/**
 * Checks this build against released ones: their data directories, their HTTP interface and a
 * rolling upgrade. {@code .ci/upgrade} runs the parts that need a released program.
 */
@NullMarked
package dev.partita.conformance.upgrade;

import org.jspecify.annotations.NullMarked;
