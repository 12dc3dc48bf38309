package dev.partita.backup.transfer;

/** The formats of files. The API model limits which of them an operation accepts. */
public enum FileFormat {
  DYNAMODB_JSON,
  ION,
  CSV
}
