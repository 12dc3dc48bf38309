package dev.partita.cli.transfer.schema;

/** An unquoted boolean, number or date in the SAM CLI's configuration, as it is spelled there. */
record BareScalar(String text) {}
