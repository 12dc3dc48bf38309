package dev.partita.protocol;

import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.Operation;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import dev.partita.protocol.shape.ApiModel;
import dev.partita.protocol.shape.StructureShape;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A stand-in for an operation of the engine, which this module does not contain. Its requests are
 * checked against the API model, then every member is refused.
 */
record UnsupportedOperation(String name, StructureShape input) implements Operation<String> {

  /** One operation for each kind of constraint that the tests need. */
  static List<Operation<?>> some() {
    ApiModel model = ApiModel.load();
    return Stream.of(
            "CreateTable", "UpdateTable", "TagResource", "UntagResource", "UpdateTimeToLive")
        .<Operation<?>>map(
            name -> new UnsupportedOperation(name, Objects.requireNonNull(model.input(name))))
        .toList();
  }

  @Override
  public StructureBinding<String> bind(Slots slots) {
    input.members().forEach(member -> slots.refuse(member.name()));
    return value -> name;
  }

  @Override
  public void execute(String request, ApiCallback callback) {
    throw new AssertionError("the database of these tests answers");
  }
}
