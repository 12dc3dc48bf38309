package dev.partita.cli.backup;

import dev.partita.cli.backup.retention.RetentionPolicy;
import dev.partita.cli.backup.retention.RetentionPolicy.Candidate;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.BackupResponses.CheckedBackup;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What becomes of the backups of one table. Only intact ones count for the policy, and only intact
 * ones are deleted: damage may be temporary, such as a missing key.
 */
final class PrunePlan {
  private final BackupSession session;
  private final RetentionPolicy policy;
  private final Instant now;

  /** Oldest first. */
  private final List<CheckedBackup> backups;

  /** Why backups are kept without counting, by id. */
  private final Map<String, String> excluded = new HashMap<>();

  /** The reasons of the policy, by id. */
  private Map<String, List<String>> selected;

  PrunePlan(
      BackupSession session, List<CheckedBackup> backups, RetentionPolicy policy, Instant now) {
    this.session = session;
    this.policy = policy;
    this.now = now;
    this.backups = backups.stream().sorted(Comparator.comparing(CheckedBackup::time)).toList();
    for (CheckedBackup backup : backups) {
      if (backup.problem() != null) {
        excludeDamaged(backup, backup.problem());
      } else if (!backup.status().equals("AVAILABLE")) {
        excluded.put(backup.id(), backup.status());
      }
    }
    this.selected = select();
  }

  private void excludeDamaged(CheckedBackup backup, String problem) {
    excluded.put(backup.id(), "DAMAGED");
    session.fail(backup.arn() + " is damaged: " + problem);
  }

  private Map<String, List<String>> select() {
    return policy.keep(
        backups.stream()
            .filter(each -> !excluded.containsKey(each.id()))
            .map(each -> new Candidate(each.id(), each.time()))
            .toList(),
        now);
  }

  /** Reads the backups that would displace others. If that fails, all are kept. */
  void verify() {
    Set<String> read = new HashSet<>();
    try {
      // Older backups take the places of damaged ones, and are read in the next round.
      while (!read.containsAll(selected.keySet()) && !unneeded().isEmpty()) {
        for (CheckedBackup backup : backups) {
          if (selected.containsKey(backup.id()) && read.add(backup.id())) {
            read(backup);
          }
        }
        selected = select();
      }
    } catch (IOException failed) {
      session.fail(
          "failed to verify the backups of table %s, so all are kept: %s"
              .formatted(backups.getFirst().tableName(), failed.getMessage()));
      unneeded().forEach(each -> excluded.put(each.id(), "the others are not verified"));
    }
  }

  private void read(CheckedBackup backup) throws IOException {
    List<String> problems = new ArrayList<>();
    session.verify(backup.id(), _ -> {}, problems::add);
    if (!problems.isEmpty()) {
      excludeDamaged(backup, problems.getFirst());
    }
  }

  /** Oldest first. */
  List<CheckedBackup> unneeded() {
    return backups.stream().filter(each -> reasons(each).isEmpty()).toList();
  }

  private List<String> reasons(CheckedBackup backup) {
    String exclusion = excluded.get(backup.id());
    List<String> reasons =
        new ArrayList<>(
            exclusion == null ? selected.getOrDefault(backup.id(), List.of()) : List.of(exclusion));
    if (backup.isBeingRestored()) {
      reasons.add("being restored");
    }
    return reasons;
  }

  void print() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ACTION", "ID", "TIME", "NAME", "REASONS"));
    for (CheckedBackup backup : backups) {
      List<String> reasons = reasons(backup);
      rows.add(
          List.of(
              reasons.isEmpty() ? "delete" : "keep",
              backup.id(),
              DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                  backup.time().truncatedTo(ChronoUnit.SECONDS).atZone(policy.zone())),
              Printable.line(backup.name()),
              String.join(", ", reasons)));
    }
    CheckedBackup first = backups.getFirst();
    session.print("table %s (%s)".formatted(first.tableName(), first.tableId()));
    session.print(Columns.of(rows, Set.of()));
  }
}
