/**
 * Writes the distribution's list of libraries and their licence texts. Only the build calls it, and
 * it is not in the jar. A library without a licence text fails the build.
 */
@Internal
@NullMarked
package dev.partita.cli.licenses;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
