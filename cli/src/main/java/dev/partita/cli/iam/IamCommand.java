package dev.partita.cli.iam;

import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.server.access.AdministratorReset;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code partita iam}; see docs/operate/security.md. */
@Command(
    name = "iam",
    description = "Manages users, roles, access keys and policies.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      UsersCommand.class,
      KeysCommand.class,
      RolesCommand.class,
      PoliciesCommand.class,
      TokensCommand.class
    },
    footer = {
      "",
      "A user with a policy and a key:",
      "  partita iam users create shop",
      "  partita iam policies put orders orders.json",
      "  partita iam policies attach orders --user shop",
      "  partita iam keys create shop --output shop.credentials",
      "Exit code: 0, 1 if the command failed, 2 for wrong options, 3 if explain denies."
    })
public final class IamCommand {
  private static final int DENIED = 3;

  @Spec private @Nullable CommandSpec spec;

  @Mixin private final AdminOptions server;

  @Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints the response as JSON.")
  private boolean json;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows the available commands.")
  @SuppressWarnings("UnusedVariable") // set by the parser
  private boolean help;

  enum Mode {
    OPEN,
    WARN,
    REQUIRED
  }

  /** What a command does. Returns the exit code. */
  @FunctionalInterface
  interface Work {
    int run(IamSession session) throws IOException;
  }

  /** The command of a process with this environment. */
  public IamCommand(Map<String, String> environment) {
    this.server = new AdminOptions(environment);
  }

  private CommandLine command() {
    return Objects.requireNonNull(spec, "not parsed").commandLine();
  }

  int run(Work work) {
    try {
      return work.run(new IamSession(server.client(), command(), json));
    } catch (IOException failed) {
      return fail(failed);
    } finally {
      command().getOut().flush();
    }
  }

  private int fail(Exception failed) {
    String message = Printable.line(String.valueOf(failed.getMessage()));
    command().getErr().println("partita iam: " + message);
    return 1;
  }

  @Command(name = "status", description = "Shows the mode, and what this node has refused.")
  int status() {
    return run(session -> session.show(session.ask("status", Map.of())));
  }

  @Command(
      name = "mode",
      description =
          "Changes the mode of the whole cluster. warn only logs and counts what required"
              + " refuses.")
  int mode(@Parameters(paramLabel = "open|warn|required") Mode mode) {
    String name = mode.name().toLowerCase(Locale.ROOT);
    return run(session -> session.show(session.change("set-mode", Map.of("Mode", name))));
  }

  @Command(
      name = "explain",
      description = "Says whether a request would be allowed, and which statement decides.")
  int explain(
      @ArgGroup(multiplicity = "1") Holder holder,
      @Option(
              names = "--action",
              required = true,
              paramLabel = "ACTION",
              description = "Such as dynamodb:GetItem.")
          String action,
      @Option(
              names = "--resource",
              required = true,
              paramLabel = "ARN",
              description = "The ARN of a table, index or stream, or *.")
          String resource,
      @Option(
              names = "--context",
              paramLabel = "KEY=VALUE",
              description =
                  "A condition key, such as dynamodb:LeadingKeys=alice. Repeat it for more values.")
          @Nullable List<String> context) {
    Map<String, Object> members = holder.members();
    members.put("Action", action);
    members.put("Resource", resource);
    members.put("Context", conditionKeys(context == null ? List.of() : context));
    return run(session -> {
      JsonTree answer = session.ask("explain", members);
      session.show(answer);
      return Boolean.TRUE.equals(answer.get("Allowed").value()) ? 0 : DENIED;
    });
  }

  private Map<String, List<String>> conditionKeys(List<String> pairs) {
    Map<String, List<String>> keys = new LinkedHashMap<>();
    for (String pair : pairs) {
      String[] parts = pair.split("=", 2);
      if (parts.length < 2) {
        throw new ParameterException(command(), "--context must be KEY=VALUE");
      }
      keys.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
    }
    return keys;
  }

  @Command(
      name = "reset-admin",
      description =
          "Replaces the administrator's keys by a new one, from the next start on. The server must"
              + " be stopped; in a cluster, one node.")
  int resetAdministrator(
      @Option(
              names = "--data",
              required = true,
              paramLabel = "DIR",
              description = "The data directory.")
          Path data) {
    try {
      Path file = AdministratorReset.run(data);
      command().getOut().println("the new key is in " + file + "; start the server to use it");
      command().getOut().flush();
      return 0;
    } catch (IOException | StorageException failed) {
      return fail(failed);
    }
  }
}
