package dev.partita.cli.backup;

import static dev.partita.cli.backup.BackupSession.number;

import dev.partita.cli.options.Surroundings;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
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
    JsonTree stored = session.get("list");
    List<JsonTree> archives =
        stored.get("Archives").elements().stream()
            .filter(each -> id == null || each.get("Id").is(id) || each.get("BackupArn").is(id))
            .toList();
    if (id == null || archives.isEmpty()) {
      session.reportProblems(stored);
    }
    if (archives.isEmpty()) {
      String state = session.exitCode() == 0 ? "" : "readable ";
      session.fail("the object store has no " + state + "archive" + (id == null ? "s" : " " + id));
    }
    long total = archives.stream().mapToLong(each -> number(each, "Bytes")).sum();
    long done = 0;
    for (JsonTree archive : archives) {
      try {
        verify(session, archive, done, total);
      } catch (IOException failed) {
        session.fail(archive.get("Id").text() + ": " + failed.getMessage());
      }
      done += number(archive, "Bytes");
    }
  }

  private static void verify(BackupSession session, JsonTree archive, long doneBefore, long total)
      throws IOException {
    String after = "";
    boolean intact = true;
    double share = 0;
    while (share < 1) {
      session
          .progress()
          .show(
              (doneBefore + (long) (share * (double) number(archive, "Bytes"))) >> 20,
              total >> 20,
              "MiB");
      JsonTree slice =
          session.post("verify", Map.of("Id", archive.get("Id").text(), "After", after));
      session.reportProblems(slice);
      intact &= slice.get("Problems").elements().isEmpty();
      after = slice.get("After").text();
      long files = number(slice, "Files");
      share = files == 0 ? 1 : (double) number(slice, "DoneFiles") / files;
    }
    String verdict =
        !intact ? "DAMAGED" : archive.get("Status").is("AVAILABLE") ? "intact" : "incomplete";
    session.print(
        archive.get("Id").text() + " " + archive.get("TableName").text() + ": " + verdict);
  }
}
