package dev.partita.inspect;

import dev.partita.base.Clock;
import dev.partita.inspect.InspectorCalls.Responses;
import dev.partita.inspect.advice.AdviceReport;
import dev.partita.inspect.advice.Report;
import dev.partita.inspect.capture.Inspector;
import dev.partita.inspect.capture.InspectorPool;
import dev.partita.inspect.suite.Suite;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.Traffic;
import dev.partita.inspect.trial.Sandbox;
import dev.partita.inspect.trial.StoredTables;
import dev.partita.inspect.trial.Trials;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the reports of one region or account, in the background. Thread-safe. */
public final class Advisor implements Suite.Member, AutoCloseable {
  private final Inspector inspector;
  private final InspectorPool pool;
  private final Function<String, StoredTables.@Nullable Items> tables;
  private final Sandbox.Factory sandboxes;
  private final Clock clock;

  private Advisor(
      Inspector inspector,
      InspectorPool pool,
      Function<String, StoredTables.@Nullable Items> tables,
      Sandbox.Factory sandboxes,
      Clock clock) {
    this.inspector = inspector;
    this.pool = pool;
    this.tables = tables;
    this.sandboxes = sandboxes;
    this.clock = clock;
  }

  /** Starts an advisor, which must be closed before its inspector. */
  public static Advisor start(
      Inspector inspector,
      InspectorPool pool,
      Function<String, StoredTables.@Nullable Items> tables,
      Sandbox.Factory sandboxes,
      Clock clock) {
    Advisor advisor = new Advisor(inspector, pool, tables, sandboxes, clock);
    pool.suite.join(advisor);
    return advisor;
  }

  /**
   * The time for trials begins now, so that waiting reports do not add up.
   *
   * @param collector blocks for the traffic of all nodes; a waiting report holds none
   */
  CompletableFuture<AdviceReport> report(
      Supplier<Responses<Traffic>> collector, double rate, boolean isSuite) {
    long deadline = clock.monotonicNanos() + Trials.TIME_MAX.toNanos();
    return CompletableFuture.supplyAsync(
        () -> {
          Responses<Traffic> responses = collector.get();
          Traffic own = responses.byNode().values().stream().reduce(Traffic.NONE, Traffic::plus);
          Suite.Snapshot seen =
              isSuite
                  ? pool.suite.snapshot(this, own)
                  : new Suite.Snapshot(own, (_, name) -> items(name));
          Trials trials = new Trials(seen.tables(), sandboxes, pool.heapBytes, clock, deadline);
          boolean hasOthers = !isSuite && pool.suite.hasOthers(this);
          return Report.of(seen.traffic(), rate, trials, responses.unreachable(), hasOthers);
        },
        pool.reports);
  }

  void clearSuite() {
    pool.suite.clear();
  }

  @Override
  public Traffic traffic() {
    return inspector.traffic();
  }

  @Override
  public @Nullable TableUse describe(String table) {
    return inspector.describe(table);
  }

  @Override
  public void clear() {
    inspector.clear();
  }

  @Override
  public StoredTables.@Nullable Items items(String table) {
    return tables.apply(table);
  }

  /** Leaves its traffic to the suite. */
  @Override
  public void close() {
    pool.suite.leave(this);
  }
}
