package dev.partita.server.disaster;

import dev.partita.json.JsonRecord;
import java.util.List;

/** The response of a restore of identities, or of alarms and auto scaling. */
public record InventoryReport(List<String> restored, List<String> leftOut, List<String> notes)
    implements JsonRecord {}
