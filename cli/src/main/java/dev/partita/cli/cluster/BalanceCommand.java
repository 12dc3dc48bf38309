package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.Activity;
import dev.partita.server.admin.response.BalancePlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita cluster balance}. */
@Command(
    name = "balance",
    description = "Pauses or resumes the balancer. Without an option, shows its state and moves.")
final class BalanceCommand extends GrowthSubcommand {
  @Option(
      names = "--pause",
      description = "It starts nothing until it is resumed. Moves in progress continue.")
  private boolean pauses;

  @Option(names = "--resume", description = "Undoes --pause.")
  private boolean resumes;

  @Option(names = "--dry-run", description = "Shows what it would do next, and changes nothing.")
  private boolean dryRun;

  @Override
  void validate() {
    if (Stream.of(pauses, resumes, dryRun).filter(Boolean::booleanValue).count() > 1) {
      throw usage("--pause, --resume and --dry-run exclude each other");
    }
  }

  @Override
  void run(AdminClient client) throws IOException {
    if (dryRun) {
      print(client.get("cluster/balance-plan", BalancePlan.class));
      return;
    }
    String change = pauses ? "cluster/pause-balancer" : "cluster/resume-balancer";
    Activity state =
        pauses || resumes
            ? client.post(change, Map.of(), Activity.class)
            : client.get("cluster/moves", Activity.class);
    out()
        .println(
            state.balancer() != null
                ? MoveText.balancer(state)
                : "a single server has no balancer");
    out().print(MoveText.table(state.movesInProgress()));
    out().flush();
  }

  private void print(BalancePlan plan) throws IOException {
    if (!plan.waitingFor().isEmpty()) {
      throw new IOException("the balancer cannot plan now: " + Printable.line(plan.waitingFor()));
    }
    List<BalancePlan.Step> steps = plan.steps();
    steps.forEach(step -> out().println(Printable.line(step.action() + ": " + step.reason())));
    if (steps.isEmpty()) {
      out().println("nothing to do");
    }
  }
}
