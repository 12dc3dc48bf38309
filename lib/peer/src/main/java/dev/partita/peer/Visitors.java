package dev.partita.peer;

import dev.partita.base.NodeId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The nodes that are connected to this one, to find two that have one id. Thread-safe. */
final class Visitors {
  private final Map<NodeId, Visitor> present = new HashMap<>();

  private record Visitor(long process, String address, int connections) {}

  /**
   * Notes a connection.
   *
   * @return null, or the address of another process with the same id, which is there already
   */
  synchronized @Nullable String enter(NodeId node, long process, String address) {
    Visitor visitor = present.get(node);
    if (visitor != null && visitor.process != process) {
      return visitor.address;
    }
    int connections = visitor == null ? 0 : visitor.connections;
    present.put(node, new Visitor(process, address, connections + 1));
    return null;
  }

  /** Notes the end of a connection that had entered. */
  synchronized void leave(NodeId node) {
    present.computeIfPresent(
        node,
        (_, visitor) ->
            visitor.connections == 1
                ? null
                : new Visitor(visitor.process, visitor.address, visitor.connections - 1));
  }
}
