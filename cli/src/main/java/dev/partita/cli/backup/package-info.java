/**
 * {@code partita backup}. The server does the work; these commands start it and show its progress.
 */
@NullMarked
package dev.partita.cli.backup;

import org.jspecify.annotations.NullMarked;
