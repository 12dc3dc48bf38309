/**
 * What exports, imports and bulk operations share: job state, client tokens, listings and errors.
 * The components of the records in this package and below are part of the data format.
 */
@NullMarked
package dev.partita.backup.transfer;

import org.jspecify.annotations.NullMarked;
