package dev.partita.cli.backup;

import dev.partita.base.Clock;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import dev.partita.client.ApiClient;
import dev.partita.client.ApiException;
import dev.partita.client.Endpoint;
import dev.partita.client.JsonTree;
import dev.partita.server.admin.AdminJson;
import dev.partita.server.admin.response.BackupResponses.Listing;
import dev.partita.server.admin.response.BackupResponses.VerifiedFiles;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The server connection and the output of one run of a backup command. */
final class BackupSession {
  private static final long POLL_MILLIS = 250;

  /** Outlasts a failover or a restart. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

  interface Call<T> {
    T run() throws IOException;
  }

  interface RegionWork {
    void run(BackupSession region) throws IOException, InterruptedException;
  }

  private final AdminClient admin;
  private final Endpoint endpoint;
  private final CommandLine command;
  private final ProgressLine progress;
  private @Nullable ApiClient api;
  private boolean hasNamedServer;
  private final AtomicBoolean failed;

  BackupSession(Endpoint endpoint, CommandLine command, boolean terminal) {
    this(
        endpoint,
        command,
        new ProgressLine(command.getErr(), terminal, Clock.SYSTEM),
        new AtomicBoolean());
  }

  private BackupSession(
      Endpoint endpoint, CommandLine command, ProgressLine progress, AtomicBoolean failed) {
    this.endpoint = endpoint;
    this.admin = new AdminClient(endpoint);
    this.command = command;
    this.progress = progress;
    this.failed = failed;
  }

  /**
   * The regions of a command that covers a whole server. Only {@code --region} narrows it, not the
   * default region of the shell. If they are unknown, the command fails after its own region.
   */
  ServedRegions regions() throws IOException {
    if (command.getParseResult().hasMatchedOption("--region")) {
      return ServedRegions.UNASKED;
    }
    try {
      return admin.get("served-regions", ServedRegions.class);
    } catch (IOException refused) {
      if (!String.valueOf(refused.getMessage()).contains("partita:ServedRegions")) {
        throw refused;
      }
      fail(
          "other regions may be left out; allow partita:ServedRegions, or add --region "
              + endpoint.region());
      return ServedRegions.UNASKED;
    }
  }

  /** Runs {@code work} in each region. A failure in one does not stop the others. */
  void forEach(ServedRegions served, RegionWork work) throws IOException, InterruptedException {
    if (!served.areSeveral()) {
      work.run(this);
      return;
    }
    for (String region : served.regions()) {
      note("region: " + region);
      Endpoint there =
          new Endpoint(endpoint.address(), region, endpoint.credentials(), endpoint.trust());
      try {
        work.run(new BackupSession(there, command, progress, failed));
      } catch (IOException failure) {
        fail("region " + region + ": " + failure.getMessage());
      }
    }
  }

  String region() {
    return endpoint.region();
  }

  AdminClient admin() {
    return admin;
  }

  Listing list() throws IOException {
    return admin.get("backup/list", Listing.class);
  }

  /** Reads all files of an archive, and reports the share that is done before each request. */
  void verify(String id, DoubleConsumer onProgress, Consumer<String> onProblem) throws IOException {
    String after = "";
    for (double share = 0; share < 1; ) {
      onProgress.accept(share);
      Map<String, String> request = Map.of("Id", id, "After", after);
      VerifiedFiles slice = admin.post("backup/verify", request, VerifiedFiles.class);
      slice.problems().forEach(onProblem);
      after = slice.after();
      share = slice.files() == 0 ? 1 : (double) slice.doneFiles() / slice.files();
    }
  }

  void nameServer() {
    if (!hasNamedServer) {
      note("server: " + endpoint.address());
    }
    hasNamedServer = true;
  }

  JsonTree call(String operation, Map<String, ?> request) throws IOException {
    if (api == null) {
      nameServer();
      api = new ApiClient(endpoint);
    }
    return api.send(operation, AdminJson.write(request)).orThrow();
  }

  /** Repeats a call while the server is unavailable. */
  <T> T retrying(Call<T> call) throws IOException, InterruptedException {
    long start = Clock.SYSTEM.monotonicNanos();
    for (boolean first = true; ; first = false) {
      try {
        return call.run();
      } catch (IOException failure) {
        if ((failure instanceof ApiException error && !error.isTransient())
            || Clock.SYSTEM.monotonicNanos() - start > RETRY_NANOS) {
          throw failure;
        }
        if (first) {
          note("retrying: " + failure.getMessage());
        }
        pause();
      }
    }
  }

  void pause() throws InterruptedException {
    Thread.sleep(POLL_MILLIS);
  }

  ProgressLine progress() {
    return progress;
  }

  void print(String result) {
    progress.clear();
    command.getOut().println(result);
    command.getOut().flush();
  }

  void note(String message) {
    progress.clear();
    command.getErr().println(Printable.line(message));
    command.getErr().flush();
  }

  /** Reports a failure. The command continues, and exits with 1. */
  void fail(String message) {
    failed.set(true);
    note("partita backup: " + message);
  }

  int exitCode() {
    return failed.get() ? 1 : 0;
  }
}
