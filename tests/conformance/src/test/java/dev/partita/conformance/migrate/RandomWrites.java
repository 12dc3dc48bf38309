package dev.partita.conformance.migrate;

import dev.partita.client.ApiException;
import dev.partita.conformance.Patience;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Puts, updates, deletes and transactions on a table, until it is closed. */
final class RandomWrites implements AutoCloseable {
  private static final String LARGE = ",'large':{'S':'" + "x".repeat(409_500) + "'}";

  private final AtomicBoolean stops = new AtomicBoolean();
  private final AtomicInteger count = new AtomicInteger();
  private final CompletableFuture<Void> end;

  RandomWrites(Site site, String table, long seed) {
    Random random = new Random(seed);
    end =
        CompletableFuture.runAsync(
            () -> {
              while (!stops.get()) {
                try {
                  write(site, table, random, count.incrementAndGet());
                } catch (IllegalStateException failed) {
                  // --like-aws makes transactions conflict.
                  if (!(failed.getCause() instanceof ApiException error
                      && error.type().startsWith("Transaction"))) {
                    throw failed;
                  }
                }
                Patience.pause();
              }
            },
            task -> Thread.ofPlatform().daemon().start(task));
  }

  private static void write(Site site, String table, Random random, int version) {
    String p = "p" + random.nextInt(120);
    int s = random.nextInt(6);
    String value = ",'v':{'N':'" + version + "'},'e':{'N':'4000000000'}";
    String update =
        "{'TableName':'"
            + table
            + "','Key':{%s},'UpdateExpression':'ADD c"
            + " :one','ExpressionAttributeValues':{':one':{'N':'1'}}}";
    switch (random.nextInt(5)) {
      case 0 -> site.delete(table, p, s);
      case 1 -> site.call("UpdateItem", update.formatted(Site.key(p, s + 10)));
      case 2 ->
          site.call(
              "TransactWriteItems",
              "{'TransactItems':[{'Update':"
                  + update.formatted(Site.key(p, 20))
                  + "},{'Update':"
                  + update.formatted(Site.key("q" + p, 20))
                  + "}]}");
      default -> site.put(table, p, s, value + (version % 200 == 0 ? LARGE : ""));
    }
  }

  void awaitMore(int writes) {
    int enough = count.get() + writes;
    Patience.await("more writes", () -> end.isDone() || count.get() >= enough);
  }

  @Override
  public void close() {
    stops.set(true);
    end.join();
  }
}
