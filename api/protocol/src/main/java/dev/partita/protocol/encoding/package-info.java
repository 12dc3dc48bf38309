/**
 * Encodes responses as JSON, directly in UTF-8. {@code JsonProtocol} calls {@link
 * dev.partita.protocol.encoding.ResponseEncoder} for responses and {@link
 * dev.partita.protocol.encoding.ErrorEncoder} for errors, on the thread that sends them. Items are
 * written from their stored form, without an intermediate tree. Null members are left out.
 */
@NullMarked
package dev.partita.protocol.encoding;

import org.jspecify.annotations.NullMarked;
