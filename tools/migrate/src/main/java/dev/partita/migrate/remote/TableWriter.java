package dev.partita.migrate.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import dev.partita.client.bulk.ItemBatch;
import dev.partita.client.bulk.PatientClient;
import dev.partita.migrate.item.Change;
import dev.partita.migrate.item.ItemJson;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Writes to a table in concurrent batches. Thread-safe. */
public final class TableWriter {
  private static final Set<String> ITEM_ERRORS =
      Set.of(
          "ValidationException",
          "SerializationException",
          "ItemCollectionSizeLimitExceededException");

  private final Remote remote;
  private final TableShape table;
  private final Permits permits;
  private final PatientClient client;

  /** The table does not accept an item. */
  public static final class RefusedItemException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String key;
    private final String refusal;

    private RefusedItemException(String refusal, String key, ApiException error) {
      super(
          refusal + "; correct or delete the item in the source, then run the command again",
          error);
      this.key = key;
      this.refusal = refusal;
    }

    /** The message without the next step. */
    public String refusal() {
      return refusal;
    }

    /** The item's key in JSON. */
    public byte[] key() {
      return key.getBytes(UTF_8);
    }
  }

  /** A writer for this table. */
  public TableWriter(Remote remote, TableShape table, Permits permits) {
    this.remote = remote;
    this.table = table;
    this.permits = permits;
    client = remote.persistentClient(() -> {});
  }

  /** Applies changes of distinct keys, and returns when all are acknowledged. */
  public void write(List<Change> changes) throws IOException, InterruptedException {
    Deque<ItemBatch<Change>> batches = new ArrayDeque<>();
    for (Change change : changes) {
      if (batches.isEmpty() || batches.getLast().isFullFor(change)) {
        batches.add(new ItemBatch<>());
      }
      batches.getLast().add(change);
    }
    Queue<ItemBatch<Change>> queue = new ConcurrentLinkedQueue<>(batches);
    Tasks.Task worker =
        () ->
            Tasks.within(
                permits.writes(),
                () -> {
                  for (var batch = queue.poll(); batch != null; batch = queue.poll()) {
                    write(batch);
                  }
                });
    Tasks.runAll(Collections.nCopies(Math.min(batches.size(), permits.parallel()), worker));
  }

  private void write(ItemBatch<Change> batch) throws IOException, InterruptedException {
    try {
      client.sendAll("BatchWriteItem", batch.request(table.name()), ItemBatch::rest);
    } catch (ApiException error) {
      if (!ITEM_ERRORS.contains(error.type())) {
        throw remote.refusal("BatchWriteItem", table.name(), error);
      }
      for (Change change : batch.lines()) {
        writeAlone(change);
      }
    }
  }

  private void writeAlone(Change change) throws IOException, InterruptedException {
    String operation = change.isDeleted() ? "DeleteItem" : "PutItem";
    try {
      client.send(operation, ItemBatch.single(table.name(), change));
    } catch (ApiException error) {
      if (!ITEM_ERRORS.contains(error.type())) {
        throw remote.refusal(operation, table.name(), error);
      }
      JsonTree key = ItemJson.key(JsonTree.parse(change.item()), table.keyNames());
      throw new RefusedItemException(
          "the target refused the item %s of %s: %s"
              .formatted(key.json(), table.name(), error.getMessage()),
          key.json(),
          error);
    }
  }
}
