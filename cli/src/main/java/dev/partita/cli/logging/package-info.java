/** The program's logging: slf4j-simple, with escaped messages and a rate limit for Apache Ratis. */
@NullMarked
package dev.partita.cli.logging;

import org.jspecify.annotations.NullMarked;
