/** Files with keys and certificates: their text, and who may read them. */
@NullMarked
package dev.partita.base.secret;

import org.jspecify.annotations.NullMarked;
