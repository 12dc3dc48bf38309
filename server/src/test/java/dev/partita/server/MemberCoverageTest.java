package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.protocol.binding.RequestBindings;
import dev.partita.protocol.shape.ApiModel;
import dev.partita.protocol.shape.Shape;
import dev.partita.protocol.shape.StructureShape;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Walks the API model with {@link MemberRequests}: each member of each implemented operation,
 * however deep, is sent with two values, and must make two different typed requests or be refused
 * by name.
 */
class MemberCoverageTest {
  private final ApiModel model = ApiModel.load();
  private final RequestBindings bindings = CompatibilityPageTest.bindings(model);
  private final MemberRequests requests = new MemberRequests();

  @Test
  void everyMemberIsHonouredOrRefusedByName() {
    int members = 0;
    for (String name : new TreeSet<>(bindings.names())) {
      RequestBindings.Bound operation = Objects.requireNonNull(bindings.operation(name));
      for (List<StructureShape.Member> path : MemberRequests.paths(operation.input())) {
        members++;
        MemberRequests.Outcome first = requests.send(operation, path, 1);
        MemberRequests.Outcome second = requests.send(operation, path, 2);
        String place = name + "." + path.stream().map(StructureShape.Member::name).toList();
        if (first.refused() || second.refused()) {
          Object message = first.refused() ? first.requestOrMessage() : second.requestOrMessage();
          assertTrue(
              path.stream()
                  .anyMatch(member ->
                      message.toString().contains("Partita does not support " + member.name())),
              place + ": " + message);
        } else if (MemberRequests.hasOneValue(path.getLast().shape())) {
          String value = ((Shape.Enumeration) path.getLast().shape()).printed().getFirst();
          assertTrue(
              first.requestOrMessage().toString().contains("=" + value), place + " is dropped");
        } else {
          assertTrue(
              !first.requestOrMessage().equals(second.requestOrMessage()), place + " is dropped");
        }
      }
    }
    assertTrue(members > 330, "members: " + members);
  }

  @Test
  void theImplementedOperationsAreInTheModel() {
    assertTrue(model.operations().containsAll(bindings.names()));
    assertEquals(66, model.operations().size());
    assertTrue(model.operations().containsAll(Set.of("GetRecords", "SearchVectors")));
  }
}
