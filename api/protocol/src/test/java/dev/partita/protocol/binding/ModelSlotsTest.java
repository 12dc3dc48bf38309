package dev.partita.protocol.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.base.InvariantBrokenException;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.protocol.shape.ApiModel;
import dev.partita.protocol.shape.StructureShape;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A binding that does not match the API model prevents the start. */
class ModelSlotsTest {
  private final ApiModel model = ApiModel.load();

  @Test
  void aBindingThatLeavesAMemberOutDoesNotStart() {
    StructureShape input = Objects.requireNonNull(model.input("DescribeTable"));
    InvariantBrokenException broken =
        assertThrows(
            InvariantBrokenException.class,
            () ->
                ModelSlots.bindRequest(
                    input, slots -> (value, names) -> new ListStreamsRequest(null, null, null)));
    assertEquals("Neither honoured nor refused: DescribeTableInput.TableName", broken.getMessage());
  }

  @Test
  void aBindingOfAnotherTypeDoesNotStart() {
    StructureShape input = Objects.requireNonNull(model.input("ListTables"));
    assertThrows(
        InvariantBrokenException.class,
        () ->
            ModelSlots.bindRequest(
                input,
                slots -> {
                  slots.bool("Limit");
                  return (value, names) -> new ListStreamsRequest(null, null, null);
                }));
  }
}
