package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.reference.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The story of docs/use/capacity.md: what a hot key does, how {@code partita heat} shows it,
 * relief.
 */
@Tag("slow")
class HotKeyTest {
  private static final int WRITERS = 4;
  private static final int KEYS = 40;

  @TempDir private static Path directory;
  private static Server server;
  private static Admin admin;

  @BeforeAll
  static void start() {
    server = Server.start(directory, "--capacity", "enforced", "--partition-limit", "10");
    admin = new Admin(server);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** Writes to a table from several threads until closed. */
  private static final class Load implements AutoCloseable {
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final List<Thread> writers = new ArrayList<>();

    Load(String table, IntFunction<String> keys) {
      for (int writer = 0; writer < WRITERS; writer++) {
        int first = writer;
        writers.add(Thread.startVirtualThread(() -> write(table, keys, first)));
      }
    }

    private void write(String table, IntFunction<String> keys, int first) {
      for (int number = first; !isOver.get(); number += WRITERS) {
        String p = keys.apply(number);
        String body = "{'TableName':'%s','Item':{'p':{'S':'%s'}}}".formatted(table, p);
        if (server.raw().post("PutItem", body).status() != 200) {
          Patience.pause();
        }
      }
    }

    @Override
    public void close() {
      isOver.set(true);
    }
  }

  /** What {@code partita heat} knows of a table. */
  private record Heat(Json.ObjectOf json) {
    static Heat of(String table) {
      return new Heat(admin.get("heat?table=" + table).json());
    }

    /** Waits until a table uses so many write units a second. */
    static Heat await(String table, double writeUnits) {
      Heat[] seen = {of(table)};
      Patience.await(
          () -> writeUnits + " units: " + seen[0],
          () -> {
            seen[0] = of(table);
            return seen[0].writeUnits() >= writeUnits;
          });
      return seen[0];
    }

    double writeUnits() {
      return json.members().get("WriteUnits") instanceof Json.Numeral units
          ? units.number().doubleValue()
          : 0;
    }

    List<Json> list(String name) {
      return json.members().get(name) instanceof Json.ArrayOf list ? list.elements() : List.of();
    }
  }

  @Test
  void aHotTableSplitsAndAHotItemDoesNot() throws Exception {
    String hot = Tables.withPartitionKey(server.sdk());
    String single = Tables.withPartitionKey(server.sdk());
    try (Load _ = new Load(hot, number -> "key" + number % KEYS);
        Load _ = new Load(single, _ -> "2026-12-24")) {
      Heat before = Heat.await(hot, 30);
      assertEquals(4, before.list("Partitions").size(), before.toString());
      assertTrue(
          before.toString().contains("TableWriteKeyRangeThroughputExceeded"), before.toString());
      assertEquals(
          List.of(Json.text("several partitions of " + hot + " are busy: splits share their load")),
          before.list("Advice"));
      Heat after = Heat.await(hot, 1.8 * before.writeUnits());
      assertTrue(after.list("Partitions").size() > 4, after.toString());
      assertFalse(after.list("Splits").isEmpty(), after.toString());

      CommandRun run = CommandRun.of("heat", single, "--endpoint", server.address().toString());
      assertEquals(0, run.exitCode(), run.output());
      assertTrue(run.output().contains("p=2026-12-24 100%"), run.output());
      assertTrue(
          run.output()
              .contains("> p=2026-12-24 is too hot for one partition, and no split helps: write"),
          run.output());
      assertEquals(4, Heat.of(single).list("Partitions").size());
    }
  }
}
