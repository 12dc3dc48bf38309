/** Object stores: a folder, or any store with the API of Amazon S3. */
@NullMarked
package dev.partita.backup.store;

import org.jspecify.annotations.NullMarked;
