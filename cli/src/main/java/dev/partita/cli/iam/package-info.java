/**
 * {@code partita iam}: users, roles, keys, policies and the mode, through the admin API. Start at
 * {@link dev.partita.cli.iam.IamCommand}.
 *
 * <p>Invariants: the server checks every rule; a secret is never an argument, and is written only
 * to standard output or to a new file of mode 0600.
 */
@NullMarked
package dev.partita.cli.iam;

import org.jspecify.annotations.NullMarked;
