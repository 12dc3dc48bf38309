/** Tests DAX with AWS's unmodified clients for Java and JavaScript. */
@NullMarked
package dev.partita.conformance.dax;

import org.jspecify.annotations.NullMarked;
