/** Vector indexes and SearchVectors, through the AWS SDK. */
package dev.partita.conformance.vectors;
