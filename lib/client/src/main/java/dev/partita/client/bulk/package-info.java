/** Retries, batches and table creation for commands that move many items. */
@Internal
@NullMarked
package dev.partita.client.bulk;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
