/** The request inspector and the advisor. */
package dev.partita.conformance.inspect;
