/**
 * Delivers alarm notifications to the webhook and the command in the server's settings. Requests
 * never choose a destination, and the text of an alarm is only ever the body or standard input.
 */
@NullMarked
package dev.partita.monitoring.notification;

import org.jspecify.annotations.NullMarked;
