package dev.partita.cli.backup;

import dev.partita.json.JsonRecord;
import java.util.List;

/**
 * The response of {@code GET served-regions}.
 *
 * @param regions those of the server, its home region first
 * @param linkedRegions those of other servers
 */
public record ServedRegions(List<String> regions, List<String> linkedRegions)
    implements JsonRecord {
  /** For a command that acts only in the region of its signature. */
  static final ServedRegions UNASKED = new ServedRegions(List.of(), List.of());

  boolean areSeveral() {
    return regions.size() > 1;
  }
}
