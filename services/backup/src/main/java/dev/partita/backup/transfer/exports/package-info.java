/**
 * Full and incremental exports from the recovery archive, in the layout of AWS. The name and
 * content of each data file follow from the job, so a resumed export leaves no duplicates.
 */
@NullMarked
package dev.partita.backup.transfer.exports;

import org.jspecify.annotations.NullMarked;
