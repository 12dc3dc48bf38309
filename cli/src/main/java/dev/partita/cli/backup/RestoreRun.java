package dev.partita.cli.backup;

import dev.partita.client.ApiException;
import dev.partita.server.admin.response.BackupResponses.Restore;
import dev.partita.server.admin.response.BackupResponses.Restores;
import dev.partita.server.admin.response.BackupResponses.Step;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts the restores of a plan, or finds those of an earlier run, and waits for them. */
final class RestoreRun {
  /** Below the server's limit of 50 concurrent restores. */
  private static final int RUNNING_MAX = 25;

  private final BackupSession session;
  private final Map<String, Step> steps;
  private final boolean exactTime;
  private final Map<String, Long> doneItems = new HashMap<>();

  /**
   * @param steps by target table
   * @param exactTime false if an earlier run may have planned another time of the same archive
   */
  RestoreRun(BackupSession session, Map<String, Step> steps, boolean exactTime) {
    this.session = session;
    this.steps = steps;
    this.exactTime = exactTime;
  }

  void run() throws IOException, InterruptedException {
    long total = steps.values().stream().mapToLong(Step::items).sum();
    Deque<Map.Entry<String, Step>> waiting = new ArrayDeque<>(steps.entrySet());
    List<Map.Entry<String, Step>> running = new ArrayList<>();
    while (!waiting.isEmpty() || !running.isEmpty()) {
      while (!waiting.isEmpty() && running.size() < RUNNING_MAX) {
        var next = waiting.remove();
        if (start(next.getKey(), next.getValue())) {
          running.add(next);
        }
      }
      session.pause();
      Map<String, Restore> jobs =
          session.retrying(() -> session.admin().get("backup/restores", Restores.class)).restores();
      running.removeIf(each -> hasEnded(each.getKey(), each.getValue(), jobs.get(each.getKey())));
      session
          .progress()
          .show(doneItems.values().stream().mapToLong(Long::longValue).sum(), total, "items");
    }
  }

  /** Returns whether the target exists now. */
  private boolean start(String table, Step step) throws IOException, InterruptedException {
    try {
      session.retrying(() ->
          session.call(
              "RestoreTableFromBackup", Map.of("TargetTableName", table, "BackupArn", step.arn())));
    } catch (ApiException rejected) {
      if (!Set.of("TableAlreadyExistsException", "TableInUseException").contains(rejected.type())) {
        session.fail(table + ": " + rejected.getMessage());
        return false;
      }
    }
    return true;
  }

  private boolean hasEnded(String table, Step step, @Nullable Restore job) {
    if (job == null
        || !job.id().equals(step.id())
        || (exactTime && !job.time().equals(step.time()))) {
      session.fail(
          table
              + ": another table has this name; delete it, or restore "
              + step.id()
              + " with --to");
      return true;
    }
    doneItems.put(table, job.doneItems());
    if (job.status().equals("FAILED")) {
      session.fail(table + ": " + job.failure());
    } else if (job.status().equals("COMPLETED")) {
      session.print(
          table
              + ": restored "
              + job.doneItems()
              + " items as of "
              + (job.time().equals(step.time()) ? step.wallTime() : job.time()));
    }
    return !job.status().equals("IN_PROGRESS");
  }
}
