/** {@code partita dax}: a DAX cache in front of a remote DynamoDB endpoint. */
@NullMarked
package dev.partita.cli.dax;

import org.jspecify.annotations.NullMarked;
