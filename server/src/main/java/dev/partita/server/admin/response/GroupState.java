package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;

/** A data group that is not retired. */
public record GroupState(long group, String state) implements JsonRecord {

  /** {@code GET /_partita/cluster/groups}. */
  public record Listing(List<GroupState> groups) implements JsonRecord {}

  /** The group that a command has added, retired or kept. */
  public record Changed(long group) implements JsonRecord {}
}
