package dev.partita.cli.backup;

import dev.partita.base.arn.ResourcePath;
import dev.partita.cli.options.Surroundings;
import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import dev.partita.server.admin.response.BackupResponses.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita backup create}. */
@Command(
    name = "create",
    description = "Backs up tables and prints each ARN when the backup is complete.")
final class CreateCommand extends BackupSubcommand {
  private static final String UNUSED_ID = "00000000000000-00000000";

  @Parameters(paramLabel = "TABLE")
  List<String> tables = new ArrayList<>();

  @Option(
      names = "--all",
      description = "Backs up every table, in every region unless --region names one.")
  boolean all;

  @Option(names = "--name", paramLabel = "NAME", description = "Default: the table's name.")
  @Nullable String name;

  CreateCommand(Map<String, String> environment, Surroundings surroundings) {
    super(environment, surroundings);
  }

  @Override
  void run(BackupSession session) throws IOException, InterruptedException {
    if (all != tables.isEmpty()) {
      throw wrongOptions("give either table names or --all");
    }
    ServedRegions served = all ? session.regions() : ServedRegions.UNASKED;
    session.forEach(served, this::backUp);
    if (!served.linkedRegions().isEmpty()) {
      session.fail(
          ("left out: the linked regions %s, which have servers of their own. Run the command at"
                  + " each server with its --region, here %s")
              .formatted(String.join(", ", served.linkedRegions()), served.regions().getFirst()));
    }
  }

  private void backUp(BackupSession session) throws IOException, InterruptedException {
    // Looks for the files of no backup, which fails at once if the store is unusable.
    var _ = session.admin().get("backup/progress?Id=" + UNUSED_ID);
    List<String> arns = new ArrayList<>();
    for (String table : all ? listTables(session) : tables) {
      try {
        arns.add(
            session
                .retrying(() ->
                    session.call(
                        "CreateBackup",
                        Map.of("TableName", table, "BackupName", name == null ? table : name)))
                .get("BackupDetails")
                .get("BackupArn")
                .text());
      } catch (ApiException rejected) {
        session.fail(table + ": " + rejected.getMessage());
      }
    }
    await(session, arns);
  }

  private static void await(BackupSession session, List<String> running)
      throws IOException, InterruptedException {
    Map<String, Progress> states = new HashMap<>();
    while (!running.isEmpty()) {
      for (String arn : List.copyOf(running)) {
        String id = Objects.requireNonNull(ResourcePath.ofArn(arn), arn).id();
        Progress state =
            session.retrying(() -> session.admin().get("backup/progress?Id=" + id, Progress.class));
        states.put(arn, state);
        if (state.archive().status().equals("AVAILABLE")) {
          session.print(arn);
          running.remove(arn);
        } else if (state.archive().status().equals("DELETED")) {
          session.fail(arn + " failed or was deleted; see the server's log");
          running.remove(arn);
        }
      }
      if (!running.isEmpty()) {
        session
            .progress()
            .show(
                states.values().stream().mapToLong(Progress::doneItems).sum(),
                states.values().stream().mapToLong(each -> each.archive().items()).sum(),
                "items");
        session.pause();
      }
    }
  }

  private static List<String> listTables(BackupSession session) throws IOException {
    List<String> names = new ArrayList<>();
    JsonTree page;
    do {
      page =
          session.call(
              "ListTables",
              names.isEmpty() ? Map.of() : Map.of("ExclusiveStartTableName", names.getLast()));
      page.get("TableNames").elements().forEach(each -> names.add(each.text()));
    } while (page.get("LastEvaluatedTableName").isThere());
    return names;
  }
}
