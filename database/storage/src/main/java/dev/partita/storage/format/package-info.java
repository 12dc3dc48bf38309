/**
 * The formats of keys, values and records on disk, as docs/internals/formats.md describes them. The
 * engine reads and writes everything it stores through this package, which knows bytes and never
 * items.
 *
 * <p>A released format never changes; a new one gets a new version byte.
 */
@NullMarked
package dev.partita.storage.format;

import org.jspecify.annotations.NullMarked;
