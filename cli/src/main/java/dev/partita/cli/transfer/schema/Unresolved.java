package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes the place of a template's value that only a deployment could supply. */
record Unresolved(String reference) {
  /** The first one inside a value. */
  static Optional<Unresolved> in(JsonTree value) {
    if (value.value() instanceof Unresolved unresolved) {
      return Optional.of(unresolved);
    }
    return Stream.concat(value.members().values().stream(), value.elements().stream())
        .flatMap(part -> in(part).stream())
        .findFirst();
  }
}
