package dev.partita.cli.backup;

import dev.partita.cli.options.Surroundings;
import dev.partita.server.admin.response.BackupResponses.Archive;
import dev.partita.server.admin.response.BackupResponses.Listing;
import dev.partita.server.admin.response.BackupResponses.StoredArchive;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita backup verify}. */
@Command(
    name = "verify",
    description = "Reads every file of archives and names those that are missing or corrupt.")
final class VerifyCommand extends BackupSubcommand {
  @Parameters(
      paramLabel = "ID",
      arity = "0..1",
      description = "An archive's id or a backup's ARN. Default: all.")
  @Nullable String id;

  VerifyCommand(Map<String, String> environment, Surroundings surroundings) {
    super(environment, surroundings);
  }

  @Override
  void run(BackupSession session) throws IOException, InterruptedException {
    Listing stored = session.list();
    Set<String> problems = new LinkedHashSet<>(stored.problems());
    ServedRegions served = id == null ? session.regions() : ServedRegions.UNASKED;
    if (served.areSeveral()) {
      // The regions share the store, but only its own region misses an archive.
      session.forEach(served, region -> problems.addAll(region.list().problems()));
    }
    List<Archive> archives =
        stored.archives().stream()
            .map(StoredArchive::archive)
            .filter(each -> id == null || id.equals(each.id()) || id.equals(each.backupArn()))
            .toList();
    if (id == null || archives.isEmpty()) {
      problems.forEach(session::fail);
    }
    if (archives.isEmpty()) {
      String state = problems.isEmpty() ? "" : "readable ";
      session.fail("the object store has no " + state + "archive" + (id == null ? "s" : " " + id));
    }
    long total = archives.stream().mapToLong(Archive::bytes).sum();
    long done = 0;
    for (Archive archive : archives) {
      try {
        verify(session, archive, done, total);
      } catch (IOException failed) {
        session.fail(archive.id() + ": " + failed.getMessage());
      }
      done += archive.bytes();
    }
  }

  private static void verify(BackupSession session, Archive archive, long doneBefore, long total)
      throws IOException {
    AtomicBoolean intact = new AtomicBoolean(true);
    session.verify(
        archive.id(),
        share -> {
          long done = doneBefore + (long) (share * (double) archive.bytes());
          session.progress().show(done >> 20, total >> 20, "MiB");
        },
        problem -> {
          intact.set(false);
          session.fail(problem);
        });
    String verdict =
        !intact.get() ? "DAMAGED" : archive.status().equals("AVAILABLE") ? "intact" : "incomplete";
    session.print(archive.id() + " " + archive.tableName() + ": " + verdict);
  }
}
