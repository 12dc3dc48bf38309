/**
 * The IAM policy language. {@link dev.partita.iam.Policy} parses and compiles a document, and
 * {@link dev.partita.iam.Evaluator} decides a request. Module {@code access} calls both.
 *
 * <p>Public types are immutable and thread-safe. Nothing is matched with regular expressions, and
 * the work of one decision is limited: a decision that exceeds the limit is a denial.
 *
 * <p>Source: the IAM User Guide, "Policy evaluation logic" and "Grammar of the IAM JSON policy
 * language".
 */
@NullMarked
package dev.partita.iam;

import org.jspecify.annotations.NullMarked;
