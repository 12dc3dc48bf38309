/**
 * The benchmark of backups, recovery, export and import, for {@code partita bench --backups}. It
 * uses only the public API and tables that it creates itself.
 */
@NullMarked
package dev.partita.bench.backup;

import org.jspecify.annotations.NullMarked;
