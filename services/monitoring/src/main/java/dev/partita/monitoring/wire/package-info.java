/** The three protocols in which clients talk to Amazon CloudWatch. */
@NullMarked
package dev.partita.monitoring.wire;

import org.jspecify.annotations.NullMarked;
