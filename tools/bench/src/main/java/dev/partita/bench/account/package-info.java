/** The measurements of {@code partita bench accounts}; each returns the rows of a table. */
@Internal
@NullMarked
package dev.partita.bench.account;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
