/**
 * Authorization. {@link dev.partita.access.authorization.TableAccess} stands before the engine and
 * translates each request of DynamoDB and its streams into actions on resources; other entrances
 * call {@link dev.partita.access.authorization.Authorizer}.
 *
 * <p>All parts of a request are decided before any is executed. Policies are matched against ARNs
 * that are built here, never against the spelling of a request. An operation without a rule is
 * denied. Nothing blocks.
 */
@NullMarked
package dev.partita.access.authorization;

import org.jspecify.annotations.NullMarked;
