/**
 * AWS's query protocol: requests are forms and responses are XML. STS ({@code access}) and
 * CloudWatch ({@code monitoring}) use it, so the gate and the services decode a form alike.
 */
@Internal
@NullMarked
package dev.partita.http.query;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
