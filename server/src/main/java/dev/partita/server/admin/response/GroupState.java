package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;

/** A data group that is not retired. */
public record GroupState(long group, String state) {
  public static final RecordCodec<GroupState> CODEC =
      new RecordCodec<>(json ->
          new GroupState(
              json.member("Group", NUMBER, GroupState::group),
              json.member("State", TEXT, GroupState::state)));
}
