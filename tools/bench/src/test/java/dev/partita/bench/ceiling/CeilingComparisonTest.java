package dev.partita.bench.ceiling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.bench.BenchmarkSettings;
import dev.partita.bench.KeyDistribution;
import dev.partita.bench.OperationMix;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CeilingComparisonTest {
  private static final PrintStream NOWHERE =
      new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

  @TempDir Path directory;

  private static BenchmarkSettings settings(URI endpoint, String mix, Duration duration) {
    return new BenchmarkSettings(
        new BenchmarkSettings.Target(
            endpoint,
            "us-east-1",
            Optional.empty(),
            new BenchmarkSettings.Table("bench", 0, Optional.empty())),
        new BenchmarkSettings.Workload(
            OperationMix.parse(mix), 200, 100, KeyDistribution.ZIPFIAN, 20, 2, false, 1),
        new BenchmarkSettings.Pace(
            Optional.empty(), 8, 1, Duration.ZERO, duration, Duration.ofMinutes(1)),
        false,
        BenchmarkSettings.Filling.AUTO,
        0);
  }

  private static CeilingReport compare(URI endpoint, Duration duration, Path data)
      throws IOException, InterruptedException {
    BenchmarkSettings settings = settings(endpoint, "put=1,get=1", duration);
    return new CeilingComparison(settings, 2, data, Clock.SYSTEM, NOWHERE).run();
  }

  /** Compares two bare servers, which serve every request. */
  @Test
  void measuresBothSidesInTurns() throws Exception {
    Path data = directory.resolve("bare");
    try (CeilingServer endpoint = new CeilingServer(directory.resolve("endpoint"))) {
      URI uri = URI.create("http://127.0.0.1:" + endpoint.port());
      // Start short and double the duration until even a busy machine has results in each round.
      Duration duration = Duration.ofMillis(150);
      CeilingReport report = compare(uri, duration, data);
      while (!(report.ratio() > 0) && duration.compareTo(Duration.ofMinutes(1)) < 0) {
        duration = duration.multipliedBy(2);
        report = compare(uri, duration, data);
      }
      assertEquals(2, report.rounds().size());
      assertTrue(report.withinErrorBound(), report.text());
      assertTrue(report.ratio() > 0, report.text());
      assertTrue(report.json().contains("\"medianRatio\""));
    }
    assertFalse(Files.exists(data), "the bare server's data is removed");
  }

  @Test
  void neverTouchesADirectoryThatExists() throws Exception {
    Path data = Files.createDirectory(directory.resolve("mine"));
    Files.writeString(data.resolve("file"), "x");
    BenchmarkSettings settings =
        settings(URI.create("http://127.0.0.1:1"), "put=1", Duration.ofSeconds(1));
    CeilingComparison comparison = new CeilingComparison(settings, 1, data, Clock.SYSTEM, NOWHERE);
    assertThrows(IOException.class, comparison::run);
    assertTrue(Files.exists(data.resolve("file")));
  }

  @Test
  void refusesWhatTheBareServerCannotDo() {
    BenchmarkSettings settings =
        settings(URI.create("http://127.0.0.1:1"), "query=1", Duration.ofSeconds(1));
    assertThrows(
        IllegalArgumentException.class,
        () -> new CeilingComparison(settings, 1, directory, Clock.SYSTEM, NOWHERE));
  }
}
