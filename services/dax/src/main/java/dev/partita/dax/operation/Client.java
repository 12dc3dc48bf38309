package dev.partita.dax.operation;

import dev.partita.dax.port.Caller;

/**
 * The peer of a connection.
 *
 * @param alwaysSelects whether it sends Select even if its caller set none, as AWS's Go client does
 */
public record Client(Caller caller, boolean alwaysSelects) {}
