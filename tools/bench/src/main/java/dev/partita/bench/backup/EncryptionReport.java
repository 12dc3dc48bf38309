package dev.partita.bench.backup;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The results of {@link RestoreBenchmark#compareEncryption}. */
public record EncryptionReport(
    long items, int itemBytes, List<Rates> backups, List<Rates> restores) {
  /** The megabytes per second of one round. */
  public record Rates(double plain, double encrypted) {
    double ratio() {
      return encrypted / plain;
    }
  }

  public String text() {
    return String.format(Locale.ROOT, "%,d items of %d bytes%n", items, itemBytes)
        + table("backup", backups)
        + table("restore", restores);
  }

  private static String table(String title, List<Rates> rounds) {
    return "%-16s%9s%9s%9s%n".formatted(title, "median", "least", "most")
        + RestoreReport.row(rounds, "plain, MB/s", Rates::plain)
        + RestoreReport.row(rounds, "encrypted, MB/s", Rates::encrypted)
        + RestoreReport.row(rounds, "ratio", Rates::ratio);
  }

  public String json() {
    return "{\"items\":%s,\"itemBytes\":%s,\"backups\":%s,\"restores\":%s}"
            .formatted(items, itemBytes, array(backups), array(restores))
        + "\n";
  }

  private static String array(List<Rates> rounds) {
    return rounds.stream()
        .map(each ->
            String.format(
                Locale.ROOT,
                "{\"plain\":%.2f,\"encrypted\":%.2f,\"ratio\":%.3f}",
                each.plain,
                each.encrypted,
                each.ratio()))
        .collect(Collectors.joining(",", "[", "]"));
  }
}
