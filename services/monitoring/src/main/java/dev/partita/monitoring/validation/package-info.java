/**
 * Validates the requests of CloudWatch and Application Auto Scaling before their operations run.
 *
 * <p>Each service has two resources. {@code SERVICE.json} is its API model, reduced by {@code
 * src/main/model/reduce.py}. {@code SERVICE-overlay.json} adds the limits that the API reference
 * states only in prose, and what Partita does not support. Its keys are {@code Shape} or {@code
 * Structure$Member}; its values replace traits of the model ({@code min}, {@code max}, {@code
 * pattern}, {@code enum}) or add {@code required}, {@code ownAccount} or {@code unsupported}.
 */
@NullMarked
package dev.partita.monitoring.validation;

import org.jspecify.annotations.NullMarked;
