/** {@code partita heat}; docs/use/capacity.md. */
@NullMarked
package dev.partita.cli.heat;

import org.jspecify.annotations.NullMarked;
