/** {@code partita accounts}, a client of the admin API. */
@Internal
@NullMarked
package dev.partita.cli.account;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
