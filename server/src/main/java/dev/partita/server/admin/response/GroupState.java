package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;

import dev.partita.json.RecordCodec;
import java.util.List;

/** A data group that is not retired. */
public record GroupState(long group, String state) {
  public static final RecordCodec<GroupState> CODEC =
      new RecordCodec<>(json ->
          new GroupState(
              json.member("Group", NUMBER, GroupState::group),
              json.member("State", TEXT, GroupState::state)));

  /** {@code GET /_partita/cluster/groups}. */
  public static final RecordCodec<List<GroupState>> LIST_CODEC =
      new RecordCodec<>(json -> json.member("Groups", listOf(CODEC), groups -> groups));
}
