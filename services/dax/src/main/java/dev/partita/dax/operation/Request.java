package dev.partita.dax.operation;

import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.codec.Options;
import dev.partita.dax.codec.RequestBody;
import dev.partita.dax.codec.RequestMemory;
import dev.partita.dax.port.Caller;

/** A request whose arguments are read in order from {@code in}. */
public record Request(CborReader in, Client client, RequestMemory memory) {
  Caller caller() {
    return client.caller();
  }

  /** Reads the last argument. */
  Options options() {
    return Options.read(in, client.alwaysSelects());
  }

  RequestBody newBody() {
    return new RequestBody(memory);
  }
}
