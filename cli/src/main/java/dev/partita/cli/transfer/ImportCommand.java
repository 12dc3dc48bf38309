package dev.partita.cli.transfer;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.cli.options.ServerOptions;
import dev.partita.cli.options.Surroundings;
import dev.partita.client.ApiClient;
import dev.partita.itemfile.Compression;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita import}: writes lines of JSON to a table, and creates tables. */
@Command(
    name = "import",
    description = "Writes items to a table, from files with one item per line; creates tables.",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "A line is {\"pk\": {\"S\": \"a\"}, ...} or {\"Item\": {...}}, as partita export and",
      "AWS's own export write it; files may be compressed with gzip or zstd. Items replace",
      "those with their key. Of several lines with one key any may win.",
      "",
      "Examples:  partita import shop shop.jsonl",
      "           partita import shop shop.csv --format csv",
      "           aws dynamodb describe-table --table-name shop >shop.json",
      "           partita import --schema shop.json",
      "",
      "Exit code: 0, 1 if anything failed, 2 for wrong options."
    })
public final class ImportCommand implements Callable<Integer> {
  private final Surroundings surroundings;
  private final InputStream in;

  @Spec private @Nullable CommandSpec spec;

  @Parameters(index = "0", arity = "0..1", paramLabel = "TABLE", description = "Must exist.")
  private @Nullable String table;

  @Parameters(
      index = "1..*",
      paramLabel = "FILE",
      description = "One after the other. Default: standard input.")
  private List<Path> files = List.of();

  @Option(
      names = "--schema",
      paramLabel = "FILE",
      description =
          "First creates the tables described in this file, the output of describe-table for one"
              + " or more tables. Existing tables are not changed.")
  private @Nullable Path schema;

  @Option(
      names = "--from-line",
      paramLabel = "N",
      description = "Continues a file where an earlier import ended.")
  private long fromLine = 1;

  @Mixin private final FormatOptions format = new FormatOptions();

  @Mixin private final ParallelOption parallel = new ParallelOption();

  @Mixin private ServerOptions server;

  /** Creates the command for these environment variables and streams. */
  public ImportCommand(Map<String, String> environment, Surroundings surroundings, InputStream in) {
    this.surroundings = surroundings;
    this.in = in;
    this.server = new ServerOptions(environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    CommandSpec command = Objects.requireNonNull(spec, "not parsed");
    PrintWriter err = command.commandLine().getErr();
    PatientClient client;
    try {
      check();
      ApiClient once = new ApiClient(server.read());
      client = new PatientClient(once, RandomSource.SYSTEM);
      err.println("partita import: changes " + once.endpoint().address());
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), wrong.getMessage(), wrong);
    }
    try {
      if (schema != null) {
        new TableMaker(client, line -> err.println("partita import: " + line))
            .make(TableSchema.readAll(Files.readAllBytes(schema)));
      }
      String target = table;
      return target == null || importAll(client, target, err) ? 0 : 1;
    } catch (NoSuchFileException missing) {
      err.println(surroundings.alarming("partita import: no such file: " + missing.getFile()));
    } catch (IOException failed) {
      err.println(surroundings.alarming("partita import: " + failed.getMessage()));
    }
    return 1;
  }

  private void check() {
    if (table == null && schema == null) {
      throw new IllegalArgumentException("give a TABLE, or a --schema");
    }
    if (table != null && files.isEmpty() && surroundings.terminalIn()) {
      throw new IllegalArgumentException("give a FILE, or lines on standard input");
    }
    parallel.read();
    format.check();
    if (fromLine < 1 || (fromLine > 1 && files.size() > 1)) {
      throw new IllegalArgumentException("--from-line is a line of a single file, from 1");
    }
  }

  /** Imports all files. Returns whether every line was written. */
  private boolean importAll(PatientClient client, String target, PrintWriter err)
      throws IOException, InterruptedException {
    TransferProgress progress = new TransferProgress(err, surroundings, Clock.SYSTEM);
    TableImport items = new TableImport(client, target, parallel.read(), progress);
    if (files.isEmpty()) {
      items.run(
          format.open(Compression.detectAndDecompress(in), client, target),
          "standard input",
          fromLine);
    }
    for (Path file : files) {
      try (InputStream raw = Files.newInputStream(file);
          InputStream content = Compression.detectAndDecompress(raw)) {
        items.run(format.open(content, client, target), file.toString(), fromLine);
      }
    }
    long failed = items.failedLines();
    progress.say(
        "partita import: " + progress + (failed == 0 ? "" : "; " + failed + " lines failed"));
    return failed == 0;
  }
}
