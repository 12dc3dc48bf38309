package dev.partita.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.Clock;
import dev.partita.cli.backup.retention.RetentionPolicy;
import dev.partita.cli.backup.retention.Rule;
import dev.partita.cli.backup.retention.Span;
import dev.partita.cli.options.Surroundings;
import dev.partita.server.admin.response.BackupResponses.Check;
import dev.partita.server.admin.response.BackupResponses.CheckedBackup;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita backup prune}. */
@Command(
    name = "prune",
    description = "Deletes the on-demand backups of each table that no --keep option selects.",
    sortOptions = false)
final class PruneCommand extends BackupSubcommand {
  @Parameters(paramLabel = "TABLE")
  List<String> tables = new ArrayList<>();

  @Option(
      names = "--all",
      description =
          "Prunes every table, including deleted ones, in every region unless --region names one.")
  boolean all;

  @Option(names = "--keep-last", paramLabel = "N", description = "Keeps the N newest backups.")
  int last;

  @Option(
      names = "--keep-hourly",
      paramLabel = "N",
      description = "Keeps the newest backup of each of the last N hours that have one.")
  int hourly;

  @Option(names = "--keep-daily", paramLabel = "N", description = "Likewise for days.")
  int daily;

  @Option(names = "--keep-weekly", paramLabel = "N", description = "Likewise for weeks.")
  int weekly;

  @Option(names = "--keep-monthly", paramLabel = "N", description = "Likewise for months.")
  int monthly;

  @Option(names = "--keep-yearly", paramLabel = "N", description = "Likewise for years.")
  int yearly;

  @Option(
      names = "--keep-within",
      paramLabel = "SPAN",
      description = "Keeps all backups from this long before the newest, such as 1y6m15d12h.")
  @Nullable String within;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "Of the calendar, such as Europe/Paris. Default: UTC.")
  ZoneId zone = ZoneOffset.UTC;

  @Option(
      names = "--quick",
      description = "Only checks that the files of kept backups exist, instead of reading them.")
  boolean quick;

  @Option(names = "--dry-run", description = "Only shows what would be kept, and why.")
  boolean dryRun;

  PruneCommand(Map<String, String> environment, Surroundings surroundings) {
    super(environment, surroundings);
  }

  @Override
  void run(BackupSession session) throws IOException, InterruptedException {
    if (all != tables.isEmpty()) {
      throw wrongOptions("give either table names or --all");
    }
    RetentionPolicy policy = policy();
    session.forEach(
        all ? session.regions() : ServedRegions.UNASKED, region -> prune(region, policy));
  }

  private void prune(BackupSession session, RetentionPolicy policy)
      throws IOException, InterruptedException {
    List<Check> checks = check(session);
    // Whichever clock is wrong, the earliest one keeps more.
    Instant now = Instant.ofEpochMilli(Clock.SYSTEM.wallMillis());
    Map<String, List<CheckedBackup>> byTableId = new LinkedHashMap<>();
    for (Check check : checks) {
      now = now.isBefore(check.time()) ? now : check.time();
      check.backups().stream()
          .sorted(Comparator.comparing(CheckedBackup::tableName))
          .forEach(
              each -> byTableId.computeIfAbsent(each.tableId(), _ -> new ArrayList<>()).add(each));
    }
    Deletions deletions = new Deletions(session, Clock.SYSTEM);
    int kept = 0;
    int surplus = 0;
    for (List<CheckedBackup> backups : byTableId.values()) {
      PrunePlan plan = new PrunePlan(session, backups, policy, now);
      if (!quick) {
        plan.verify();
      }
      plan.print();
      List<CheckedBackup> unneeded = plan.unneeded();
      kept += backups.size() - unneeded.size();
      surplus += unneeded.size();
      if (!dryRun) {
        deletions.delete(unneeded);
      }
    }
    deletions.awaitFreed();
    session.print(
        dryRun
            ? "would keep %d and delete %d".formatted(kept, surplus)
            : "kept %d, deleted %d of %d".formatted(kept, deletions.freed(), surplus));
  }

  private RetentionPolicy policy() {
    Map<Rule, Integer> counts =
        Map.of(
            Rule.LAST, last,
            Rule.HOURLY, hourly,
            Rule.DAILY, daily,
            Rule.WEEKLY, weekly,
            Rule.MONTHLY, monthly,
            Rule.YEARLY, yearly);
    try {
      return new RetentionPolicy(counts, within == null ? null : Span.parse(within), zone);
    } catch (IllegalArgumentException invalid) {
      throw wrongOptions(String.valueOf(invalid.getMessage()));
    }
  }

  /** Lists everything before the first deletion. */
  private List<Check> check(BackupSession session) throws IOException {
    if (all) {
      return List.of(session.admin().get("backup/check", Check.class));
    }
    List<Check> checks = new ArrayList<>();
    for (String table : tables.stream().distinct().toList()) {
      String path = "backup/check?TableName=" + URLEncoder.encode(table, UTF_8);
      checks.add(session.admin().get(path, Check.class));
      if (checks.getLast().backups().isEmpty()) {
        session.fail("this database has no on-demand backup of table " + table);
      }
    }
    return checks;
  }
}
