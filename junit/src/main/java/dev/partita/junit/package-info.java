/**
 * The JUnit extension behind {@link dev.partita.junit.PartitaTest}. It runs on Java 17 in the
 * user's test JVM and loads no class of the server, which runs in a child process.
 */
@NullMarked
package dev.partita.junit;

import org.jspecify.annotations.NullMarked;
