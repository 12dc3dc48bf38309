package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The responses of the routes under {@code /_partita/regions}. */
public final class RegionResponses {
  private RegionResponses() {}

  /** {@code GET regions}. */
  public record Status(String region, List<Link> links, List<Table> tables) implements JsonRecord {}

  public record Link(String region, boolean isConnected, long clockAheadMillis, String detail) {}

  public record Table(String tableName, List<Replica> replicas) {}

  /** The replication of a table to one other region. */
  public record Replica(
      String region,
      String state,
      long lagMillis,
      long backlogChanges,
      long sentItems,
      long conflicts,
      long resyncs,
      long heldBackItems,
      @Nullable String error) {}

  /** {@code POST regions/verify}, for one range of keys. {@code next} is null after the last. */
  public record VerifiedRange(
      List<String> regions,
      long items,
      long tombstones,
      long lagging,
      long diverged,
      List<Difference> examples,
      @Nullable String next)
      implements JsonRecord {}

  /** An item's key in DynamoDB JSON, and its state by region. */
  public record Difference(Map<String, Object> key, Map<String, String> replicas) {}

  /** {@code POST regions/remove}. */
  public record Removal(String region, List<String> tables) implements JsonRecord {}
}
