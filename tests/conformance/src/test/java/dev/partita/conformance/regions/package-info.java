/** Tests of regions, their links and global tables, through AWS SDKs and the admin API. */
@NullMarked
package dev.partita.conformance.regions;

import org.jspecify.annotations.NullMarked;
