package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code GET /_partita/cluster/moves}. */
public record MoveHistory(@Inline Activity activity, List<Ending> ended) implements JsonRecord {

  /** A move that has ended under the current metadata leader. */
  public record Ending(@Inline Move move, String result, @Nullable String reason) {}
}
