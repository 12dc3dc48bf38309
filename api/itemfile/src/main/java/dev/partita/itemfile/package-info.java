/**
 * Streaming readers and writers for files of items: DynamoDB JSON, Ion text and CSV. The server's
 * export, import and bulk operations and {@code partita import} use them. {@link
 * dev.partita.itemfile.TextReader} decodes every text file that the program reads. A reader needs
 * bounded memory for any input and never replaces undecodable bytes.
 */
@NullMarked
package dev.partita.itemfile;

import org.jspecify.annotations.NullMarked;
