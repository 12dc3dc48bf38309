/** Partita's additions to the package of Ratis's log. See docs/internals/ratis.md. */
@Internal
@NullMarked
package org.apache.ratis.server.raftlog.segmented;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
