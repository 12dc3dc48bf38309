package dev.partita.model.api;

/** The kind of encryption at rest. */
public enum SseType {
  AES256,
  KMS
}
