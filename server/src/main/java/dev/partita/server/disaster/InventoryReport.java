package dev.partita.server.disaster;

import dev.partita.json.JsonType;
import dev.partita.json.RecordCodec;
import java.util.List;

/** The response of a restore of identities, or of alarms and auto scaling. */
public record InventoryReport(List<String> restored, List<String> leftOut, List<String> notes) {
  public static final RecordCodec<InventoryReport> CODEC =
      new RecordCodec<>(json ->
          new InventoryReport(
              json.member("Restored", JsonType.listOf(JsonType.TEXT), InventoryReport::restored),
              json.member("LeftOut", JsonType.listOf(JsonType.TEXT), InventoryReport::leftOut),
              json.member("Notes", JsonType.listOf(JsonType.TEXT), InventoryReport::notes)));
}
