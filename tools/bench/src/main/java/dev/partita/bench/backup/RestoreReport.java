package dev.partita.bench.backup;

import dev.partita.bench.harness.Sample;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The results of a {@link RestoreBenchmark}. */
public record RestoreReport(long items, int itemBytes, List<Round> rounds) {
  /** The megabytes per second from each store. */
  public record Round(double folder, double delayed) {
    double ratio() {
      return delayed / folder;
    }
  }

  public String text() {
    return String.format(Locale.ROOT, "%,d items of %d bytes%n", items, itemBytes)
        + "%-16s%9s%9s%9s%n".formatted("", "median", "least", "most")
        + row(rounds, "folder, MB/s", Round::folder)
        + row(rounds, "delayed, MB/s", Round::delayed)
        + row(rounds, "ratio", Round::ratio);
  }

  static <R> String row(List<R> rounds, String name, ToDoubleFunction<R> figure) {
    Sample all = Sample.of(rounds, figure);
    return String.format(
        Locale.ROOT,
        "%-16s%9.2f%9.2f%9.2f%n",
        name,
        all.median(),
        all.quantile(0),
        all.quantile(1));
  }

  public String json() {
    return rounds.stream()
        .map(round ->
            String.format(
                Locale.ROOT,
                "{\"folder\":%.2f,\"delayed\":%.2f,\"ratio\":%.3f}",
                round.folder,
                round.delayed,
                round.ratio()))
        .collect(
            Collectors.joining(
                ",",
                "{\"items\":" + items + ",\"itemBytes\":" + itemBytes + ",\"rounds\":[",
                "]}\n"));
  }
}
