/**
 * Resource policies of tables and streams: their operations, and the rules that a document must
 * follow. A policy is stored in the table's record, in every mode of authentication, and takes
 * effect as soon as a node has that record. Package {@code authorization} evaluates it.
 */
@NullMarked
package dev.partita.access.resource;

import org.jspecify.annotations.NullMarked;
