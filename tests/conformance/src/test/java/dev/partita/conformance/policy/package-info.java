/** IAM policies and resource policies, as clients of a server that requires signatures see them. */
@NullMarked
package dev.partita.conformance.policy;

import org.jspecify.annotations.NullMarked;
