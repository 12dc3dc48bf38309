/**
 * The step before every HTTP entrance: it classifies a request, verifies its signature and
 * authorizes it, or passes the verified caller on to the authorization of DynamoDB requests. A
 * request that it cannot classify is refused. {@link dev.partita.access.gate.Enforcer} is the one
 * place that applies the mode to a decision, counts it and audits it. Nothing here blocks.
 */
@NullMarked
package dev.partita.access.gate;

import org.jspecify.annotations.NullMarked;
