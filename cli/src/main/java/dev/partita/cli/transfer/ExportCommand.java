package dev.partita.cli.transfer;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.base.file.DurableFile;
import dev.partita.cli.options.ServerOptions;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.transfer.items.ItemWriter;
import dev.partita.cli.transfer.items.TargetTable;
import dev.partita.client.ApiClient;
import dev.partita.client.JsonTree;
import dev.partita.client.bulk.PatientClient;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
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

/** {@code partita export}: writes the items of a table as JSON or CSV. */
@Command(
    name = "export",
    description = "Writes the items of a table, as JSON or CSV.",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Changes made during the export may be missing in the file.",
      "Exit code: 0, 1 for a failure, 2 for wrong options."
    })
public final class ExportCommand implements Callable<Integer> {
  private static final int BUFFER_BYTES = 1 << 16;

  private final Surroundings surroundings;
  private final OutputStream standardOut;

  @Spec private @Nullable CommandSpec spec;

  @Parameters(index = "0", paramLabel = "TABLE", description = "Whose items.")
  private String table = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The file is replaced when the export is complete. Default: standard output.")
  private @Nullable Path file;

  @Option(
      names = "--schema",
      paramLabel = "FILE",
      description =
          "Also writes the table's description to this file, for partita import" + " --schema.")
  private @Nullable Path schema;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "lines (default): {\"Item\": {...}} on each line. plain-json: lines of JSON without"
              + " types. marked-json: the same with marks for sets and binary values, as in the"
              + " console. csv. typed-csv: with types in the header, for partita import.")
  private String format = "lines";

  @Mixin private final ParallelOption parallel = new ParallelOption();

  @Mixin private ServerOptions server;

  /** Creates the command for these environment variables and streams. */
  public ExportCommand(
      Map<String, String> environment, Surroundings surroundings, OutputStream standardOut) {
    this.surroundings = surroundings;
    this.standardOut = standardOut;
    this.server = new ServerOptions(environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    CommandSpec command = Objects.requireNonNull(spec, "not parsed");
    PrintWriter err = command.commandLine().getErr();
    PatientClient client;
    int requests;
    try {
      requests = parallel.read();
      if (!format.matches("lines|plain-json|marked-json|csv|typed-csv")) {
        throw new IllegalArgumentException(
            "--format must be lines, plain-json, marked-json, csv or typed-csv");
      }
      client = new PatientClient(new ApiClient(server.read()), RandomSource.SYSTEM);
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), wrong.getMessage(), wrong);
    }
    boolean isShown = file == null && surroundings.terminalOut();
    // A progress line would end up between the items.
    TransferProgress progress =
        new TransferProgress(err, isShown ? Surroundings.NONE : surroundings, Clock.SYSTEM);
    try {
      if (schema != null) {
        byte[] description = description(client).getBytes(StandardCharsets.UTF_8);
        DurableFile.write(schema, out -> out.write(description));
      }
      DurableFile.Content items =
          out -> {
            OutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
            try (ItemWriter writer =
                writer(isShown ? new TerminalOutput(buffered) : buffered, client)) {
              new TableExport(client, table, requests, progress, writer).run();
              buffered.flush();
              writer.warning().ifPresent(text -> progress.say("partita export: warning: " + text));
            }
          };
      if (file == null) {
        items.writeTo(standardOut);
      } else {
        DurableFile.write(file, items);
      }
      progress.say("partita export: " + progress);
      return 0;
    } catch (IOException failed) {
      progress.say(surroundings.alarming("partita export: " + FileErrors.message(failed)));
      return 1;
    }
  }

  private ItemWriter writer(OutputStream out, PatientClient client)
      throws IOException, InterruptedException {
    if (!format.endsWith("csv")) {
      return switch (format) {
        case "lines" -> ItemWriter.lines(out);
        case "marked-json" -> ItemWriter.markedJson(out);
        default -> ItemWriter.plainJson(out);
      };
    }
    // The temporary directory is often too small for a table.
    Path scratch =
        file == null || (Files.exists(file) && !Files.isRegularFile(file))
            ? Path.of(System.getProperty("java.io.tmpdir"))
            : DurableFile.directory(file.toFile().getCanonicalFile().toPath());
    TargetTable keys = TargetTable.of(table, client.describe(table));
    return ItemWriter.csv(out, keys, format.equals("typed-csv"), scratch);
  }

  /** The output of describe-table and describe-time-to-live in one object. */
  private String description(PatientClient client) throws IOException, InterruptedException {
    byte[] named = new JsonTree(Map.of("TableName", table)).json().getBytes(StandardCharsets.UTF_8);
    Map<String, Object> all = new LinkedHashMap<>();
    all.putAll(client.send("DescribeTable", named).members());
    all.putAll(client.send("DescribeTimeToLive", named).members());
    return new JsonTree(all).json() + "\n";
  }
}
