package dev.partita.cli.migrate;

import dev.partita.base.Omissions;
import dev.partita.cli.text.Printable;
import dev.partita.migrate.Migration;
import dev.partita.migrate.export.ExportLocation;
import dev.partita.migrate.plan.Request;
import dev.partita.migrate.state.Pace;
import dev.partita.migrate.state.Selection;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code partita migrate start}. */
@Command(
    name = "start",
    description =
        "Copies tables and follows their changes until it is stopped"
            + " or finished. With only --state, resumes.",
    sortOptions = false,
    footer = {
      "",
      "Exit code: 0 when finished or stopped, 1 for a failure or an"
          + " incomplete --once, 2 for wrong options."
    })
final class StartCommand extends MigrateSubcommand {
  private static final int TABLES_MAX = 100;
  private static final int PARALLEL_MAX = 64;
  private static final String NAME = "[A-Za-z0-9_.-]{3,255}";

  @Option(names = "--state", paramLabel = "DIR", description = STATE_HELP)
  private @Nullable Path state;

  @Parameters(
      paramLabel = "TABLE",
      arity = "0..*",
      description = "A table, or OLD=NEW to give its copy another name.")
  private List<String> tables = List.of();

  @Mixin private SideOptions sides = new SideOptions();

  @Option(
      names = "--dry-run",
      description = "Only checks, and prints the duration, the cost and the policies needed.")
  private boolean isDryRun;

  @Option(
      names = "--enable-stream",
      description = "Enables a stream on a source table that has none.")
  private boolean enablesStreams;

  @Option(
      names = "--read-share",
      paramLabel = "PERCENT",
      description = "Of each source table's read capacity, 1 to 100. Default: 25.")
  private @Nullable Long readShare;

  @Option(
      names = "--read-units",
      paramLabel = "N",
      description = "Read units per second for each source table, instead of a share.")
  private @Nullable Long readUnits;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description = "Concurrent requests, 1 to 64. Default: 16.")
  private @Nullable Long parallel;

  @Option(
      names = "--export",
      paramLabel = "S3-URL",
      description =
          "Copies from an export to s3://BUCKET/PREFIX instead of a scan, which uses no read"
              + " capacity. Needs point-in-time recovery.")
  private String export = "";

  @Option(names = "--once", description = "Makes a single copy, without a stream.")
  private boolean once;

  @Option(
      names = "--sample",
      paramLabel = "PERCENT",
      description = "With --once: only this share of the item collections, 0.01 to 100.")
  private @Nullable BigDecimal sample;

  @Option(
      names = "--drop",
      paramLabel = "PATH",
      description = "With --once: omits an attribute, such as address.street. May be repeated.")
  private List<String> dropped = List.of();

  @Option(
      names = "--hash",
      paramLabel = "PATH",
      description = "With --once: replaces an attribute by a keyed hash. May be repeated.")
  private List<String> hashed = List.of();

  @Option(
      names = "--hash-key",
      paramLabel = "FILE",
      description = "The secret for --hash: at least 16 random bytes.")
  private String hashKey = "";

  @Option(
      names = "--allow-unseen",
      description = "Accepts a PATH that no item on the first page of a table has.")
  private boolean allowsUnseen;

  @Option(
      names = Omissions.OPTION,
      description = "Continues although a setting of the source is named as left out.")
  private boolean acceptsOmissions;

  StartCommand(Map<String, String> environment, Consumer<Runnable> onStop) {
    super(environment, onStop);
  }

  @Override
  int run(Migration.Context context) throws IOException, InterruptedException {
    require(state != null || isDryRun, "--state is required");
    Request request;
    try {
      request =
          new Request(
              sides.from(),
              sides.to(),
              names(),
              pace(),
              selection(),
              enablesStreams,
              allowsUnseen,
              new Omissions(acceptsOmissions));
    } catch (IllegalArgumentException invalid) {
      throw new ParameterException(
          commandLine(), Printable.line(String.valueOf(invalid.getMessage())), invalid);
    }
    return isDryRun ? Migration.plan(request, context) : migration(state, context).start(request);
  }

  @Override
  boolean runsUntilStopped(Migration.Context context) {
    return !isDryRun && !once && !migration(state, context).is(stored -> stored.selection().once());
  }

  private Map<String, String> names() {
    require(tables.size() <= TABLES_MAX, "a migration has at most " + TABLES_MAX + " tables");
    Map<String, String> names = new LinkedHashMap<>();
    for (String table : tables) {
      require(table.matches(NAME + "(=" + NAME + ")?"), "not a table name: " + table);
      String source = table.replaceFirst("=.*", "");
      String target = table.replaceFirst(".*=", "");
      require(
          !names.containsKey(source) && !names.containsValue(target),
          "a table is named twice: " + table);
      names.put(source, target);
    }
    return names;
  }

  private Pace pace() {
    require(
        readShare == null || readUnits == null, "--read-share and --read-units exclude each other");
    return new Pace(
        within("--parallel", parallel, PARALLEL_MAX),
        within("--read-share", readShare, 100),
        within("--read-units", readUnits, 1_000_000_000));
  }

  private long within(String option, @Nullable Long value, long max) {
    require(value == null || (value >= 1 && value <= max), option + " must be 1 to " + max);
    return value == null ? 0 : value;
  }

  private Selection selection() throws IOException {
    boolean masks = !dropped.isEmpty() || !hashed.isEmpty();
    require(once || (sample == null && !masks), "--sample, --drop and --hash need --once");
    require(!once || !enablesStreams, "--once uses no stream; omit --enable-stream");
    require(hashed.isEmpty() == hashKey.isEmpty(), "--hash and --hash-key need each other");
    require(masks || !allowsUnseen, "--allow-unseen needs --drop or --hash");
    require(Collections.disjoint(dropped, hashed), "an attribute is both dropped and hashed");
    if (!export.isEmpty()) {
      require(sample == null && !masks, "--export excludes --sample, --drop and --hash");
      var _ = ExportLocation.parse(export);
    }
    if (!once) {
      return Selection.LIVE.from(export);
    }
    BigDecimal percent = sample == null ? BigDecimal.valueOf(100) : sample.stripTrailingZeros();
    require(
        percent.signum() > 0
            && percent.compareTo(BigDecimal.valueOf(100)) <= 0
            && percent.scale() <= 2,
        "--sample must be 0.01 to 100, with at most two decimals");
    return Selection.ofCopy(
            percent.movePointRight(2).longValueExact(),
            dropped,
            hashed,
            SideOptions.absolute(hashKey))
        .from(export);
  }
}
