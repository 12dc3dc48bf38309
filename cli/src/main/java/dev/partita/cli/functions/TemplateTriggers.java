package dev.partita.cli.functions;

import dev.partita.cli.text.Printable;
import dev.partita.cli.transfer.CallerAccount;
import dev.partita.cli.transfer.FileErrors;
import dev.partita.cli.transfer.TemplateOptions;
import dev.partita.cli.transfer.schema.Deployment;
import dev.partita.cli.transfer.schema.LambdaFunction;
import dev.partita.client.ApiClient;
import dev.partita.client.Credentials;
import dev.partita.client.Endpoint;
import dev.partita.client.JsonTree;
import dev.partita.triggers.FunctionTarget;
import dev.partita.triggers.ReloadingFunction;
import dev.partita.triggers.TriggerException;
import dev.partita.triggers.TriggerGroup;
import dev.partita.triggers.TriggerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs the stream handlers of a template, for {@code partita triggers --template}. */
public final class TemplateTriggers {
  /** A function's timeout does not include the start of its process, as on Lambda. */
  private static final Duration LOAD_ALLOWANCE = Duration.ofMinutes(15);

  /** Errors of the server are retried without limit. */
  private static final Duration START_MAX = Duration.ofDays(365);

  private final Settings settings;
  private final Consumer<String> report;
  private final OutputStream handlerOutput;
  private final Deployment deployment;
  private final Set<String> usedIgnores = new HashSet<>();
  private long givenUpRecords;

  /**
   * The command's options.
   *
   * @param functions those to run; empty for all
   * @param ignored the names of settings to run without
   * @param timeout replaces those of the functions
   * @param isControlled whether commands on standard input start and stop the deliveries
   */
  public record Settings(
      Path source,
      TemplateOptions template,
      List<String> functions,
      List<String> ignored,
      Endpoint endpoint,
      TriggerSettings.Pace pace,
      Optional<Duration> timeout,
      Optional<Path> deadLetters,
      boolean isControlled) {}

  private record Binding(LambdaFunction function, MappingSettings mapping) {}

  /** Creates the command. Its messages go to {@code err}. */
  public TemplateTriggers(Settings settings, PrintWriter err) {
    this.settings = settings;
    this.report = line -> err.println(Printable.line("partita triggers: " + line));
    this.handlerOutput = settings.isControlled ? System.err : System.out;
    this.deployment =
        new Deployment(
            settings.endpoint.region(), new CallerAccount(new ApiClient(settings.endpoint)));
  }

  /**
   * Runs until the thread is interrupted, the streams end, or the commands do.
   *
   * @param commands read only if the triggers are controlled
   * @param replies to the commands
   * @return the exit code
   */
  public int run(InputStream commands, PrintWriter replies) {
    List<ReloadingFunction> handlers = new ArrayList<>();
    try (TemplateFunctions functions =
        new TemplateFunctions(
            settings.source, settings.template.read(null, deployment, System.getenv()), report)) {
      try {
        List<TriggerGroup.Trigger> triggers = new ArrayList<>();
        for (Binding binding : bindings(functions)) {
          handlers.add(load(binding, functions));
          triggers.add(trigger(binding, handlers.getLast()));
        }
        if (settings.isControlled) {
          new ControlSession(triggers, replies).serve(commands);
        } else {
          deliver(triggers);
        }
      } finally {
        handlers.forEach(ReloadingFunction::close);
      }
    } catch (InterruptedException | ClosedByInterruptException signal) {
      report.accept("stopped");
    } catch (IOException failed) {
      report.accept(FileErrors.message(failed));
      return 1;
    } catch (TriggerException failed) {
      report.accept(String.valueOf(failed.getMessage()));
      return 1;
    }
    return exitCode(givenUpRecords, settings.deadLetters, report);
  }

  /** The exit code of a run that has ended normally: 1, with a message, if it has lost records. */
  public static int exitCode(long givenUp, Optional<Path> deadLetters, Consumer<String> report) {
    if (givenUp == 0 || deadLetters.isPresent()) {
      return 0;
    }
    report.accept(givenUp + " records were given up and not saved; --dead-letter-file saves them");
    return 1;
  }

  private void deliver(List<TriggerGroup.Trigger> triggers)
      throws TriggerException, InterruptedException {
    report.accept("reads " + settings.endpoint.address());
    TriggerGroup group = TriggerGroup.start(triggers, START_MAX);
    try (group) {
      triggers.forEach(trigger -> report.accept("running " + trigger.name()));
      group.awaitEnd();
    } finally {
      givenUpRecords = group.givenUp();
    }
    report.accept("the streams are disabled and were read to their ends");
  }

  /** Checks all functions before any is loaded, and reports all their problems at once. */
  private List<Binding> bindings(TemplateFunctions functions) throws IOException {
    List<Binding> bindings = new ArrayList<>();
    boolean isValid = true;
    for (LambdaFunction function : functions.streamHandlers(settings.functions)) {
      try {
        for (LambdaFunction.Mapping mapping : function.mappings()) {
          bindings.add(new Binding(function, MappingSettings.read(mapping, this::isIgnored)));
        }
        check(function);
      } catch (IllegalArgumentException invalid) {
        report.accept(function.path() + ": " + invalid.getMessage());
        isValid = false;
      }
    }
    if (!isValid) {
      throw new IOException("no handler was started; --function selects the ones to run");
    }
    for (String name : settings.ignored) {
      report.accept(usedIgnores.contains(name) ? "ignoring " + name : "no handler has " + name);
    }
    return bindings;
  }

  private synchronized boolean isIgnored(String setting) {
    boolean isFirst = usedIgnores.add(setting);
    if (settings.ignored.contains(setting) || !setting.equals("DestinationConfig")) {
      return settings.ignored.contains(setting);
    }
    if (isFirst && settings.isControlled && settings.deadLetters.isEmpty()) {
      report.accept("warning: ignoring DestinationConfig; wait fails if records are given up");
    }
    return settings.isControlled || settings.deadLetters.isPresent();
  }

  private void check(LambdaFunction function) {
    MappingSettings.requireNone(
        function.needs().stream().filter(name -> !isIgnored(name)).toList());
    String runtime = function.settings().getOrDefault("Runtime", "");
    // The Serverless Framework's default is Node.js.
    if (!runtime.matches("|nodejs.*|python.*")) {
      throw new IllegalArgumentException(
          "Runtime " + runtime + " is not supported, only Node.js and Python are");
    }
    if (!function.settings().containsKey("Handler")) {
      throw new IllegalArgumentException("it has no Handler");
    }
    timeout(function);
  }

  private Duration timeout(LambdaFunction function) {
    Map<String, JsonTree> given = new HashMap<>();
    given.put("Timeout", new JsonTree(function.settings().get("Timeout")));
    return settings.timeout.orElse(
        Duration.ofSeconds(MappingSettings.number(given, "Timeout", 3, 1, 900)));
  }

  private ReloadingFunction load(Binding binding, TemplateFunctions functions)
      throws IOException, InterruptedException {
    String path = binding.function.path();
    ReloadingFunction.Source source =
        () -> {
          LambdaFunction function = functions.current(path);
          check(function);
          return new ReloadingFunction.Definition(
              new FunctionTarget.Settings(
                  function.settings().getOrDefault("Handler", ""),
                  functions.directory(function),
                  settings.endpoint.region(),
                  timeout(function),
                  binding.mapping.reportsItemFailures()),
              variables(function));
        };
    try {
      return new ReloadingFunction(source, handlerOutput, System.err);
    } catch (ClosedByInterruptException signal) {
      throw signal;
    } catch (IOException | IllegalArgumentException failed) {
      throw new IOException(path + ": " + failed.getMessage(), failed);
    }
  }

  /** The function's own, and those that lead its SDK to the server that the stream is on. */
  private Map<String, String> variables(LambdaFunction function) {
    Credentials keys =
        settings
            .endpoint
            .credentials()
            .map(Credentials::current)
            .orElseGet(() -> new Credentials("partita", "partita", Optional.empty()));
    String key = keys.accessKeyId();
    Map<String, String> variables =
        AwsEndpoints.redirect(
            FunctionVariables.of(function, System.getenv(), key, deployment),
            settings.endpoint.address());
    String name = function.settings().getOrDefault("FunctionName", function.id());
    variables.put("AWS_LAMBDA_FUNCTION_NAME", name);
    variables.put("AWS_LAMBDA_LOG_GROUP_NAME", "/aws/lambda/" + name);
    variables.put(
        "AWS_LAMBDA_FUNCTION_MEMORY_SIZE", function.settings().getOrDefault("MemorySize", "128"));
    String runtime = function.settings().get("Runtime");
    if (runtime != null) {
      variables.put("AWS_EXECUTION_ENV", "AWS_Lambda_" + runtime);
    }
    if (function.settings().containsKey("InlineCode")) {
      variables.merge("NODE_PATH", projectModules(), (own, added) -> own + ":" + added);
    }
    String address = settings.endpoint.address().toString();
    variables.put("AWS_ENDPOINT_URL_DYNAMODB", address);
    variables.put("AWS_ENDPOINT_URL_DYNAMODB_STREAMS", address);
    variables.put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false");
    variables.put("AWS_ACCESS_KEY_ID", key);
    variables.put("AWS_SECRET_ACCESS_KEY", keys.secretAccessKey());
    keys.sessionToken().ifPresent(token -> variables.put("AWS_SESSION_TOKEN", token));
    return variables;
  }

  /** Lambda supplies the SDK to inline code, which here lies outside the project that has it. */
  private String projectModules() {
    List<String> directories = new ArrayList<>();
    for (Path above = settings.source.toAbsolutePath().normalize().getParent();
        above != null;
        above = above.getParent()) {
      directories.add(above.resolve("node_modules").toString());
    }
    Optional.ofNullable(System.getenv("NODE_PATH")).ifPresent(directories::add);
    return String.join(":", directories);
  }

  private TriggerGroup.Trigger trigger(Binding binding, ReloadingFunction handler) {
    MappingSettings mapping = binding.mapping;
    Endpoint endpoint = settings.endpoint;
    return new TriggerGroup.Trigger(
        binding.function.path() + " on table " + mapping.table(),
        new TriggerSettings(
            new TriggerSettings.Source(
                endpoint.address(),
                endpoint.region(),
                endpoint.credentials(),
                new TriggerSettings.StreamName.OfTable(mapping.table()),
                // What a table holds before a test is its fixture, and not a change.
                settings.isControlled ? TriggerSettings.Start.LATEST : mapping.start(),
                endpoint.trust()),
            Path.of(""),
            mapping.batching(),
            new TriggerSettings.Failures(
                mapping.retries(),
                mapping.recordAge(),
                mapping.bisects(),
                timeout(binding.function).plus(LOAD_ALLOWANCE),
                settings.deadLetters),
            settings.pace),
        handler);
  }
}
