/** Bulk puts into existing tables. They consume no capacity, and nothing is rolled back. */
@NullMarked
package dev.partita.backup.transfer.bulk;

import org.jspecify.annotations.NullMarked;
