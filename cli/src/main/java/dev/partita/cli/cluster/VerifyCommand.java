package dev.partita.cli.cluster;

import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.VerificationReport;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code partita cluster verify}. */
@Command(
    name = "verify",
    description =
        "Compares the replicas of every group, and rebuilds a minority that differs. Exits with 0"
            + " if all are equal, 1 after a difference or a failure, 3 if some were not compared.")
final class VerifyCommand implements Callable<Integer> {
  private static final String EQUAL = "EQUAL";
  private static final int NOT_ALL_COMPARED = 3;

  @ParentCommand private @Nullable ClusterCommand parent;
  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    return Objects.requireNonNull(parent)
        .ask(client ->
            print(client.post("cluster/verify", Map.of(), VerificationReport.class).groups(), out));
  }

  /** Returns the exit code. */
  private static int print(List<VerificationReport.Group> groups, PrintWriter out) {
    for (VerificationReport.Group group : groups) {
      out.println(Printable.line("group " + group.group() + ": " + summary(group)));
      group.problems().forEach(problem -> out.println("  " + Printable.line(problem)));
    }
    if (groups.stream().anyMatch(group -> !group.differing().isEmpty())) {
      return 1;
    }
    return groups.stream().allMatch(group -> group.outcome().equals(EQUAL)) ? 0 : NOT_ALL_COMPARED;
  }

  private static String summary(VerificationReport.Group group) {
    String equal = String.join(", ", group.equal());
    return switch (group.outcome()) {
      case EQUAL -> "equal on %s (%d MiB)".formatted(equal, group.bytes() >> 20);
      case "MINORITY_DIFFERS" ->
          "DIFFERS on %s; set aside, to be rebuilt from %s"
              .formatted(String.join(", ", group.differing()), equal);
      case "NO_MAJORITY" -> "DIFFERS without a majority; nothing was replaced";
      default ->
          group.differing().isEmpty()
              ? "not completely compared" + (equal.isEmpty() ? "" : "; equal on " + equal)
              : "DIFFERED, and was not completely compared; check the status and verify again";
    };
  }
}
