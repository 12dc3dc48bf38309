/**
 * Tests the Kinesis Client Library with the DynamoDB Streams adapter, as programs use it. Its
 * workers run in separate processes and store their leases in Partita too.
 */
@NullMarked
package dev.partita.conformance.kcl;

import org.jspecify.annotations.NullMarked;
