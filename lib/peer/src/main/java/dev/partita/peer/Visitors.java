package dev.partita.peer;

import dev.partita.base.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The nodes that are connected to this one, to find two that have one id. Thread-safe. */
final class Visitors {
  private static final int DUPLICATES_MAX = 100;

  /** A rejected process retries more often than this. */
  private static final long DUPLICATE_NANOS = 30_000_000_000L;

  private final Map<NodeId, Visitor> present = new HashMap<>();
  private final Map<NodeId, Duplicate> duplicates = new HashMap<>();

  private record Duplicate(long process, String reason, long atNanos) {}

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
    // A restarted node is rejected until the connections of its previous process have timed out.
    duplicates.computeIfPresent(node, (_, known) -> known.process == process ? null : known);
    int connections = visitor == null ? 0 : visitor.connections;
    present.put(node, new Visitor(process, address, connections + 1));
    return null;
  }

  /** Notes that a process was rejected because another one has its name. */
  synchronized void rejected(NodeId node, long process, String reason, long nowNanos) {
    if (duplicates.size() < DUPLICATES_MAX || duplicates.containsKey(node)) {
      duplicates.put(node, new Duplicate(process, reason, nowNanos));
    }
  }

  /** The reasons of the recent rejections. */
  synchronized List<String> duplicates(long nowNanos) {
    duplicates.values().removeIf(each -> nowNanos - each.atNanos > DUPLICATE_NANOS);
    return duplicates.values().stream().map(Duplicate::reason).sorted().toList();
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
