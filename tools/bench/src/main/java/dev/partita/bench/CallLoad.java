package dev.partita.bench;

import dev.partita.base.Clock;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures {@linkplain Call calls} with the connections, pace and histograms of a benchmark. */
public final class CallLoad {
  private final BenchmarkSettings settings;
  private final Clock clock;
  private final Progress progress;

  /**
   * Prepares the load. Of the workload in {@code settings}, only key count and seed are used.
   *
   * @param progressOut receives a line every second
   */
  public CallLoad(BenchmarkSettings settings, Clock clock, PrintStream progressOut) {
    this.settings = settings;
    this.clock = clock;
    this.progress = new Progress(progressOut);
  }

  /**
   * Sends {@code write} for every key number, and retries failures.
   *
   * @throws IOException if the endpoint keeps failing
   */
  public void fill(LongFunction<Call> write) throws IOException, InterruptedException {
    int threads = settings.pace().threads();
    List<FillRequests> shares =
        IntStream.range(0, threads)
            .mapToObj(i -> new FillRequests(settings.workload(), i, threads))
            .toList();
    try (LoadRun run = newRun()) {
      run.run("fill", i -> new Filling(shares.get(i), write), true, 0, LoadRun.UNTIL_DONE_NANOS);
    }
    for (FillRequests share : shares) {
      if (share.gaveUp().isPresent()) {
        throw new IOException("failed to fill the table: " + share.gaveUp().get());
      }
    }
  }

  /**
   * Measures the calls of {@code sources}, which creates one source for each event loop.
   *
   * @param label of the progress lines
   */
  public BenchmarkReport measure(
      String label,
      Function<SplittableRandom, CallSource> sources,
      Duration warmUp,
      Duration duration)
      throws IOException, InterruptedException {
    long startedAtMillis = clock.wallMillis();
    SplittableRandom seeds = new SplittableRandom(settings.workload().seed());
    try (LoadRun run = newRun()) {
      LoadRun.Outcome outcome =
          run.run(
              label,
              _ -> new Endless(sources.apply(seeds.split())),
              false,
              warmUp.toNanos(),
              duration.toNanos());
      return BenchmarkReport.of(settings, startedAtMillis, outcome, Optional.empty());
    }
  }

  private LoadRun newRun() throws IOException {
    return new LoadRun(settings, clock, progress, () -> new CallEncoder(settings.target(), clock));
  }

  private record Endless(CallSource calls) implements RequestSource {
    @Override
    public boolean next(PlannedRequest slot) {
      Call call = calls.next();
      slot.call = call;
      slot.operation = call.countedAs();
      return true;
    }

    @Override
    public boolean isExhausted() {
      return false;
    }

    @Override
    public void answered(PlannedRequest request, @Nullable String error) {
      calls.finished(Objects.requireNonNull(request.call));
    }
  }

  private record Filling(FillRequests keys, LongFunction<Call> write) implements RequestSource {
    @Override
    public boolean next(PlannedRequest slot) {
      boolean hasNext = keys.next(slot);
      slot.call = hasNext ? write.apply(slot.keys[0]) : null;
      return hasNext;
    }

    @Override
    public boolean isExhausted() {
      return keys.isExhausted();
    }

    @Override
    public void answered(PlannedRequest request, @Nullable String error) {
      keys.answered(request, error);
    }
  }
}
