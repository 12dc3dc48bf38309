/** What tables did, by minutes: gathered, kept for up to 455 days, and read again. */
@NullMarked
package dev.partita.monitoring.history;

import org.jspecify.annotations.NullMarked;
