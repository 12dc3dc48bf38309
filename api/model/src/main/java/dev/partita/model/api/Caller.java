package dev.partita.model.api;

/** The principal that sent a request. */
public sealed interface Caller {

  /** Partita itself, for example auto scaling. No client can claim to be it. */
  record Service() implements Caller {}

  /** A client that sent no credentials. */
  record Anonymous() implements Caller {}

  /** A client that named an access key. Its signature is not verified. */
  record AccessKey(String id) implements Caller {}
}
