/**
 * Kinesis destinations. A table's owner delivers its changes at least once: it confirms them to the
 * feed only after Kinesis has accepted them. Only running steps hold changes, and {@code
 * DeliveryLimits} bounds their number for the process.
 */
@NullMarked
package dev.partita.backup.kinesis;

import org.jspecify.annotations.NullMarked;
