/**
 * Users, roles, access keys, policies and the mode: their stored records, the encryption of their
 * secrets, and the commands that change them. {@code access.gate} reads an immutable {@link
 * dev.partita.access.identity.Identities}; only the metadata leader runs commands that change it.
 * No {@code toString} or error message here contains a secret.
 */
@NullMarked
package dev.partita.access.identity;

import org.jspecify.annotations.NullMarked;
