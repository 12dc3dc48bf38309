/**
 * AssumeRole, GetSessionToken and GetCallerIdentity of the AWS Security Token Service, for callers
 * that the gate has verified. Temporary credentials are not stored.
 */
@NullMarked
package dev.partita.access.sts;

import org.jspecify.annotations.NullMarked;
