package dev.partita.migrate;

import dev.partita.migrate.plan.Request;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.Selection;
import dev.partita.migrate.state.TablePair;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Compares the arguments of {@code start} with the migration that its directory holds. */
final class Resumption {
  private Resumption() {}

  /** The stored state with the given addresses, keys and pace. Other differences are refused. */
  static MigrationState merge(MigrationState stored, Request request, Migration.Context context)
      throws IOException, InterruptedException {
    Map<String, String> tables = new LinkedHashMap<>();
    for (TablePair pair : stored.tables()) {
      TablePair forward = stored.isReversed() ? pair.reversed("") : pair;
      tables.put(forward.source(), forward.target());
    }
    boolean namesTables = !request.tables().isEmpty();
    if (namesTables && !request.tables().equals(tables)) {
      throw other("the tables " + tables);
    }
    if ((namesTables || !request.selection().equals(Selection.LIVE))
        && !request.selection().equals(stored.selection())) {
      throw other("other values of --once, --sample, --drop, --hash, --hash-key or --export");
    }
    MigrationState state =
        new MigrationState(
            request.from().orElse(stored.from()),
            request.to().orElse(stored.to()),
            request.pace().orElse(stored.pace()),
            stored.selection(),
            stored.tables(),
            stored.isReversed(),
            stored.isFinished(),
            stored.acceptedOmissions());
    // Only a changed side must be reachable now: the spool has to run while the target is down.
    for (TablePair pair : state.tables()) {
      if (!state.source().equals(stored.source())) {
        Remote source = new Remote("source", state.source(), context.connector());
        source.require(source.client(), pair.source(), pair.sourceId());
      }
      if (!state.target().equals(stored.target())) {
        Remote target = new Remote("target", state.target(), context.connector());
        target.require(target.client(), pair.target(), pair.targetId());
      }
    }
    return state;
  }

  private static IOException other(String what) {
    return new IOException(
        ("the state directory holds a migration with %s; give only"
                + " --state to resume it, or a new directory")
            .formatted(what));
  }
}
