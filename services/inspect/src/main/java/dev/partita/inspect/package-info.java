/** Answers what the inspectors of all nodes have seen. The admin API calls it. */
@Internal
@NullMarked
package dev.partita.inspect;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
