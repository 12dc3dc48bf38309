package dev.partita.bench.latency;

import dev.partita.bench.Call;
import dev.partita.bench.Operation;
import dev.partita.bench.harness.Items;
import dev.partita.bench.harness.ServerPages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A busy table whose items have vectors: noisy sine waves of 784 dimensions. */
record VectorTable(Items items) {
  static final int SEARCH_CONNECTIONS = 16;

  private static final int DIMENSIONS = 784;
  private static final int QUERIES = 256;
  private static final int FILL_CONNECTIONS = 4;
  private static final String SEARCHED_INDEX = "searched";

  void fill(Server server) throws IOException, InterruptedException {
    SplittableRandom random = server.random();
    server.create(items.table());
    server.finish(
        new BatchWrites(
            items,
            items.count(),
            key ->
                BatchWrites.put("{" + Items.key(key) + ",\"v\":{\"L\":" + vector(random) + "}}")),
        FILL_CONNECTIONS,
        Optional.empty());
    server.requireCount(items.table(), items.count());
  }

  /** The element of VectorIndexUpdates that creates an index. */
  static String creation(String index) {
    return """
    {"Create":{"IndexName":"%s","Dimensions":%d,"VectorAttribute":{"AttributeName":"v"},
      "DistanceFunction":"COSINE","Projection":{"ProjectionType":"KEYS_ONLY"}}}
    """
        .formatted(index, DIMENSIONS);
  }

  /** Creates the index for {@link #searches}, and waits for its graph. */
  void index(Server server) throws IOException, InterruptedException {
    server.call(
        "UpdateTable", items.head() + "\"VectorIndexUpdates\":[" + creation(SEARCHED_INDEX) + "]}");
    server.awaitIndex(items.table(), "VectorIndexes", SEARCHED_INDEX, "ACTIVE");
    server.await(
        "the graph",
        () ->
            ServerPages.metrics(server.address).sum("partita_vector_graph_settled").orElse(1) > 0);
  }

  /** Endless SearchVectors. */
  Work searches(SplittableRandom random) {
    String head = items.head() + "\"IndexName\":\"" + SEARCHED_INDEX + "\",\"TopK\":10,";
    List<String> bodies =
        Stream.generate(() -> head + "\"SearchVector\":" + vector(random) + "}")
            .limit(QUERIES)
            .toList();
    return new Work() {
      @Override
      public @Nullable Call next() {
        return isOver()
            ? null
            : Call.of(Operation.QUERY, "SearchVectors", bodies.get(random.nextInt(QUERIES)));
      }

      @Override
      public boolean isExhausted() {
        return isOver();
      }

      @Override
      public @Nullable String check(Call call, String tail) {
        return tail.contains("\"Score\"") ? null : "no results";
      }

      @Override
      public void finished(Call call, @Nullable String error) {
        saw(error);
        processed(error == null ? 1 : 0);
      }
    };
  }

  private static String vector(SplittableRandom random) {
    double frequency = random.nextDouble(0.5);
    double phase = random.nextDouble(2 * Math.PI);
    StringJoiner components = new StringJoiner("\"},{\"N\":\"", "[{\"N\":\"", "\"}]");
    for (int index = 0; index < DIMENSIONS; index++) {
      long wave = Math.round(100 * Math.sin(phase + frequency * index));
      components.add(Long.toString(wave + random.nextInt(100, 156)));
    }
    return components.toString();
  }
}
