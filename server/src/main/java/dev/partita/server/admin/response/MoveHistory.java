package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;

import dev.partita.json.RecordCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code GET /_partita/cluster/moves}. */
public record MoveHistory(Activity activity, List<Ending> ended) {
  public static final RecordCodec<MoveHistory> CODEC =
      new RecordCodec<>(json ->
          new MoveHistory(
              json.inline(Activity.CODEC, MoveHistory::activity),
              json.member("Ended", listOf(Ending.CODEC), MoveHistory::ended)));

  /** A move that has ended under the current metadata leader. */
  public record Ending(Move move, String result, @Nullable String reason) {
    static final RecordCodec<Ending> CODEC =
        new RecordCodec<>(json ->
            new Ending(
                json.inline(Move.CODEC, Ending::move),
                json.member("Result", TEXT, Ending::result),
                json.optional("Reason", TEXT, Ending::reason)));
  }
}
