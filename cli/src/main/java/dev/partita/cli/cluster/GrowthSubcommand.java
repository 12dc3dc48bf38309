package dev.partita.cli.cluster;

import dev.partita.cli.options.AdminClient;
import dev.partita.json.JsonRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A subcommand of {@code partita cluster} about partitions, groups or the balancer. */
abstract class GrowthSubcommand implements Callable<Integer> {
  private static final long POLL_MILLIS = 200;
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  @ParentCommand private @Nullable ClusterCommand parent;
  @Spec private @Nullable CommandSpec spec;

  /** Rejects options that contradict each other, before a server is contacted. */
  void validate() {}

  /** Returns normally if the command succeeded. */
  abstract void run(AdminClient client) throws IOException, InterruptedException;

  @Override
  public final Integer call() throws InterruptedException {
    validate();
    return Objects.requireNonNull(parent)
        .ask(client -> {
          run(client);
          return 0;
        });
  }

  final PrintWriter out() {
    return Objects.requireNonNull(spec).commandLine().getOut();
  }

  final PrintWriter err() {
    return Objects.requireNonNull(spec).commandLine().getErr();
  }

  final ParameterException usage(String message) {
    return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
  }

  /** Reads a path after a short pause. Retries for a while, to outlast elections and restarts. */
  static <R extends JsonRecord> R poll(AdminClient client, String path, Class<R> type)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (true) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      try {
        return client.get(path, type);
      } catch (IOException failed) {
        if (System.nanoTime() - start > SILENCE_NANOS_MAX) {
          throw new IOException(
              "stopped waiting, but the cluster continues: " + failed.getMessage(), failed);
        }
      }
    }
  }
}
