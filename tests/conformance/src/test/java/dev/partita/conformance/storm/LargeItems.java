package dev.partita.conformance.storm;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes items of 390 KB as fast as possible.
 *
 * @param table a table of {@link StormTables}
 * @param perRequest 1 for PutItem, more for a transaction
 */
record LargeItems(String table, int perRequest) implements Attack {
  private static final int CONNECTIONS = 8;
  private static final int ITEMS = 400;
  private static final String VALUE = "x".repeat(390_000);

  @Override
  public String name() {
    return (perRequest == 1 ? "large items" : "large transactions")
        + (table.equals(StormTables.INDEXED) ? " with an index and a stream" : "");
  }

  @Override
  public void strike(Connections connections) throws IOException {
    List<byte[]> requests = Stream.generate(this::request).limit(CONNECTIONS).toList();
    connections.sendAndReceive(requests);
  }

  private byte[] request() {
    int first = ThreadLocalRandom.current().nextInt(ITEMS);
    if (perRequest == 1) {
      return StormTables.request("PutItem", "{" + put(first) + "}");
    }
    return StormTables.request(
        "TransactWriteItems",
        IntStream.range(first, first + perRequest)
            .mapToObj(id -> "{'Put':{" + put(id) + "}}")
            .collect(Collectors.joining(",", "{'TransactItems':[", "]}")));
  }

  /** Every put changes the item, so that indexes and streams have work. */
  private String put(int id) {
    return "'TableName':'%s','Item':{'id':{'S':'large-%d'},'group':{'S':'%d'},'v':{'S':'%s'}}"
        .formatted(table, id, ThreadLocalRandom.current().nextInt(), VALUE);
  }
}
