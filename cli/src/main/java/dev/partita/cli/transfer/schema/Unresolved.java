package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes the place of a template's value that only a deployment could supply.
 *
 * @param exists whether its source is known to exist, so that a fallback must not replace it
 */
record Unresolved(String reference, boolean exists) {
  Unresolved(String reference) {
    this(reference, /* exists= */ false);
  }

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
