/**
 * AssumeRole, GetSessionToken and GetCallerIdentity of the AWS Security Token Service. Only callers
 * that the gate has verified get credentials; in modes open and warn, any other caller is the
 * account's root user. Temporary credentials are not stored.
 */
@NullMarked
package dev.partita.access.sts;

import org.jspecify.annotations.NullMarked;
