package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;

/** {@code POST /_partita/scrub}: a line for each damaged replica. */
public record ScrubResult(List<String> damage) implements JsonRecord {}
