/**
 * Reads table definitions from the files that people have: the AWS CLI's input and output,
 * CloudFormation, SAM and Serverless Framework templates, and NoSQL Workbench models. {@code
 * dev.partita.cli.transfer} starts at {@link dev.partita.cli.transfer.schema.SchemaFile}.
 *
 * <p>Invariant: every setting of a table is applied or named as skipped.
 */
@NullMarked
package dev.partita.cli.transfer.schema;

import org.jspecify.annotations.NullMarked;
