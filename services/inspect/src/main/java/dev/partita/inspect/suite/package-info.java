/** Adds up the traffic of a test suite, whose tests have their own accounts or tables. */
@Internal
@NullMarked
package dev.partita.inspect.suite;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
