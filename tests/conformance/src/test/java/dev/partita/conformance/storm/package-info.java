/**
 * Attacks a server with little memory, with requests that any client could send, one kind after
 * another. At the same time a well-behaved client uses the server. {@link Storm} runs the attacks
 * and reports how much memory the server used and how long that client waited.
 */
@NullMarked
package dev.partita.conformance.storm;

import org.jspecify.annotations.NullMarked;
