package dev.partita.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import dev.partita.base.Clock;
import dev.partita.cli.account.AccountsCommand;
import dev.partita.cli.backup.BackupCommand;
import dev.partita.cli.cert.CertCommand;
import dev.partita.cli.cluster.ClusterCommand;
import dev.partita.cli.dax.DaxCommand;
import dev.partita.cli.demo.DemoCommand;
import dev.partita.cli.functions.VariablesCommand;
import dev.partita.cli.heat.HeatCommand;
import dev.partita.cli.iam.IamCommand;
import dev.partita.cli.inspect.AdviseCommand;
import dev.partita.cli.inspect.RequestsCommand;
import dev.partita.cli.logging.LogProvider;
import dev.partita.cli.migrate.MigrateCommand;
import dev.partita.cli.options.OptionRules;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.regions.RegionsCommand;
import dev.partita.cli.sql.SqlCommand;
import dev.partita.cli.text.ProcessArguments;
import dev.partita.cli.transfer.ExportCommand;
import dev.partita.cli.transfer.ImportCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;

/** The {@code partita} program. */
@Command(
    name = "partita",
    description = "A self-hosted database with the Amazon DynamoDB API.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n",
    footer = {
      "",
      "Example:",
      "  partita start --in-memory     serves http://127.0.0.1:8000 until Ctrl-C",
      "  partita demo                  in a second terminal: creates a sample table"
    },
    versionProvider = VersionLines.class,
    mixinStandardHelpOptions = true)
public final class PartitaCommand {
  private static final Set<String> OWN_OPTIONS = Set.of("--help", "--version", "-h", "-V", "help");

  /**
   * The commands that fill directories. The others create their few files with explicit modes: they
   * must start quickly, or run programs of the user, which would inherit the umask.
   */
  private static final Set<String> STORING = Set.of("start", "cluster", "admin", "migrate", "dax");

  private final NodeStarter starter;
  private final Map<String, String> environment;
  private final StopSignal stopSignal;

  PartitaCommand(NodeStarter starter, Map<String, String> environment, StopSignal stopSignal) {
    this.starter = starter;
    this.environment = environment;
    this.stopSignal = stopSignal;
  }

  /** The main method. */
  public static void main(String[] arguments) {
    LogProvider.install();
    if (arguments.length == 0 || isStart(arguments[0]) || STORING.contains(arguments[0])) {
      Umask.restrict();
    }
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int exitCode =
        new PartitaCommand(RunningServer.STARTER, System.getenv(), StopSignal.OF_PROCESS)
            .run(arguments, out, err);
    System.exit(exitCode);
  }

  /**
   * Runs a subcommand.
   *
   * @return the exit code
   */
  int run(String[] arguments, PrintWriter out, PrintWriter err) {
    List<String> words = new ArrayList<>(Arrays.asList(arguments));
    try {
      // The statements of sql may have another encoding.
      if (words.indexOf("sql") != 0) {
        words = new ArrayList<>(ProcessArguments.recover(words, null));
      }
    } catch (IOException garbled) {
      err.println("partita: " + garbled.getMessage());
      return 2;
    }
    if (words.isEmpty() || isStart(words.getFirst())) {
      words.addFirst("start");
    }
    if (words.getFirst().equals("start")) {
      return new StartCommand(starter, environment, stopSignal, out, err)
          .run(words.subList(1, words.size()));
    }
    if (words.getFirst().equals("health")) {
      return new HealthCommand(environment, out, err).run(words.subList(1, words.size()));
    }
    Surroundings surroundings = Surroundings.ofProcess(environment);
    CommandLine commandLine = new CommandLine(this);
    commandLine.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, new CommandGroups());
    Map<String, Supplier<Object>> commands = commands(surroundings);
    Supplier<Object> only = commands.get(words.getFirst());
    // Creating all subcommands with their options takes longer than many of them need to run.
    (only == null ? commands.values() : List.of(only))
        .forEach(command -> commandLine.addSubcommand(command.get()));
    if (only == null) {
      commandLine.addSubcommand(new CompletionCommand());
      commandLine.addSubcommand(new CommandLine.HelpCommand());
    }
    return commandLine
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setColorScheme(Help.defaultColorScheme(surroundings.hasColours() ? Ansi.ON : Ansi.OFF))
        .setParameterExceptionHandler(WrongOptions.handler())
        .setExecutionStrategy(parsed -> {
          OptionRules.checkInherited(parsed);
          return new CommandLine.RunLast().execute(parsed);
        })
        .setOut(out)
        .setErr(err)
        .execute(words.toArray(String[]::new));
  }

  /** Creates the subcommands, except those that need all the others. */
  Map<String, Supplier<Object>> commands(Surroundings surroundings) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("start", StartUsage::spec);
    commands.put("demo", () -> new DemoCommand(environment, surroundings));
    commands.put("sql", () -> new SqlCommand(environment, surroundings, System.in));
    commands.put("import", () -> new ImportCommand(environment, surroundings, System.in));
    commands.put(
        "export",
        () ->
            new ExportCommand(environment, surroundings, new FileOutputStream(FileDescriptor.out)));
    commands.put("migrate", () -> MigrateCommand.create(environment, stopSignal::onStop));
    commands.put("backup", () -> BackupCommand.create(environment, surroundings));
    commands.put("health", HealthCommand::usage);
    commands.put(
        "triggers",
        // The arguments after the command's name belong to the command.
        () ->
            new CommandLine(new TriggersCommand(environment, stopSignal))
                .setStopAtPositional(true));
    commands.put("variables", () -> new VariablesCommand(environment));
    commands.put("dax", () -> new DaxCommand(environment, stopSignal::onStop));
    commands.put("bench", () -> BenchCommand.create(environment, surroundings));
    commands.put("requests", () -> new RequestsCommand(environment, surroundings));
    commands.put("advise", () -> new AdviseCommand(environment, surroundings));
    commands.put("heat", () -> new HeatCommand(environment, surroundings));
    commands.put("admin", () -> new AdminCommand(environment));
    commands.put(
        "cluster",
        () ->
            new CommandLine(new ClusterCommand(environment, surroundings, stopSignal::onStop))
                .addSubcommand(new AdoptCommand(environment)));
    commands.put("iam", () -> new IamCommand(environment));
    commands.put("regions", () -> RegionsCommand.create(environment));
    commands.put("accounts", () -> new AccountsCommand(environment));
    commands.put("cert", () -> new CertCommand(Clock.SYSTEM));
    commands.put("train", () -> new TrainingCommand(starter));
    return commands;
  }

  /** Whether a first argument is an option of {@code start}, whose name may be omitted. */
  private static boolean isStart(String word) {
    return word.startsWith("-") && !OWN_OPTIONS.contains(word);
  }
}
