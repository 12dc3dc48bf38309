/** Shows which partitions and keys of a table are busy; docs/use/capacity.md. */
@NullMarked
package dev.partita.server.heat;

import org.jspecify.annotations.NullMarked;
