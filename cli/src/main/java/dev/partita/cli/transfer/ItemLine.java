package dev.partita.cli.transfer;

import dev.partita.cli.transfer.items.Position;

/**
 * An item of a file.
 *
 * @param item in the API's JSON, without spaces
 */
record ItemLine(Position position, byte[] item) {}
