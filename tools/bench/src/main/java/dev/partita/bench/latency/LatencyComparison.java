package dev.partita.bench.latency;

import dev.partita.base.Clock;
import dev.partita.bench.harness.ChildProcesses;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Runs the selected rows. Each family of rows gets new servers. */
public final class LatencyComparison {
  private final LatencySettings settings;
  private final Clock clock;
  private final PrintStream progress;
  private final LatencyReport report;

  private interface Family {
    void run(Rounds rounds, List<LatencyRow> rows) throws IOException, InterruptedException;
  }

  /** Prepares a run with child processes. */
  public LatencyComparison(LatencySettings settings, Clock clock, PrintStream progress) {
    this.settings = settings;
    this.clock = clock;
    this.progress = progress;
    this.report = new LatencyReport(progress);
  }

  /** Runs all rows. Called once. */
  public LatencyReport run() throws IOException, InterruptedException {
    run(LatencyRow.NEIGHBOURS, (rounds, rows) -> new Neighbours(rounds).run(rows));
    run(LatencyRow.OVERLOAD, (rounds, rows) -> new Overload(rounds).run(rows));
    return report;
  }

  private void run(Set<LatencyRow> members, Family family)
      throws IOException, InterruptedException {
    List<LatencyRow> rows = settings.rows().stream().filter(members::contains).sorted().toList();
    if (rows.isEmpty()) {
      return;
    }
    Map<Build, String> launchers = new EnumMap<>(Build.class);
    launchers.put(Build.CURRENT, settings.programs().launcher());
    settings
        .programs()
        .baseline()
        .ifPresent(file -> launchers.put(Build.BASELINE, file.toString()));
    try (ChildProcesses children =
        new ChildProcesses(settings.programs().directory(), clock, progress)) {
      List<Server> servers = new ArrayList<>();
      for (Map.Entry<Build, String> launcher : launchers.entrySet()) {
        servers.add(start(children, launcher.getKey(), launcher.getValue()));
      }
      family.run(new Rounds(settings, servers, report), rows);
    }
  }

  private Server start(ChildProcesses children, Build build, String launcher)
      throws IOException, InterruptedException {
    Path home = children.directory().resolve(build.name().toLowerCase(Locale.ROOT));
    ChildProcesses.Child child =
        children.partita(launcher, home, settings.sizes().memoryMebibytes(), List.of());
    URI address = children.awaitReady(List.of(child), child);
    return new Server(build, address, new ProcessUse(child.process().toHandle()), clock);
  }
}
