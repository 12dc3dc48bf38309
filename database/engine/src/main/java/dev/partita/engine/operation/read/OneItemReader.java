package dev.partita.engine.operation.read;

import dev.partita.engine.group.CachedItem;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.ReadRunner;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiResponse;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads one item: on the calling thread when that needs no disk, on the read pool when it does, and
 * without a thread on another node.
 */
public final class OneItemReader {
  private final RequestRouter router;
  private final ReadRunner reads;

  public OneItemReader(RequestRouter router, ReadRunner reads) {
    this.router = router;
    this.reads = reads;
  }

  /** Answers with what {@code answer} returns for the item, which is null if there is none. */
  public void read(
      TableDescriptor table,
      byte[] key,
      boolean consistent,
      Function<@Nullable StoredItem, ApiResponse> answer,
      ApiCallback callback) {
    switch (router.readCached(table, key, consistent)) {
      case CachedItem.Known known -> callback.completed(answer.apply(known.item()));
      case CachedItem.NotCached _ ->
          reads.run(
              ReadFlow.items(table),
              callback,
              _ -> router.read(table, key, consistent).thenApply(answer));
      case CachedItem.Elsewhere _ ->
          reads.ask(
              ReadFlow.items(table),
              callback,
              _ -> router.read(table, key, consistent).thenApply(answer));
    }
  }
}
