/**
 * Connects access control to a node: the mode in force, the files in the data directory, changes of
 * identities through the metadata leader, and the admin API under {@code /_partita/iam/}. A node
 * that has never used access control loads only {@link dev.partita.server.access.AccessControl} and
 * its settings.
 */
@NullMarked
package dev.partita.server.access;

import org.jspecify.annotations.NullMarked;
