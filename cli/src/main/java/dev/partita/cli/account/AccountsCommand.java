package dev.partita.cli.account;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.AccountList;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code partita accounts}. */
@Command(
    name = "accounts",
    description = "Lists, forks, resets and drops the accounts of a server with --accounts.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Exit code: 0, 1 if the command failed, 2 for wrong options."})
public final class AccountsCommand {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows this.")
  boolean help;

  @Spec private @Nullable CommandSpec spec;
  @Mixin private final AdminOptions server;

  private interface Request {
    /** Returns the ids to print. */
    List<String> send() throws IOException;
  }

  public AccountsCommand(Map<String, String> environment) {
    this.server = new AdminOptions(environment);
  }

  @Command(name = "list", description = "Prints the id of each account.")
  int list() {
    return run(() -> server.client().get("accounts", AccountList.class).accounts());
  }

  @Command(
      name = "fork",
      description = "Creates an account with the current tables of another, and prints its id.")
  int fork(
      @Parameters(arity = "0..1", paramLabel = "ID", description = "Default: a random id.")
          @Nullable String id,
      @Option(names = "--from", paramLabel = "ID", description = "Default: the default account.")
          @Nullable String from) {
    Map<String, String> parameters = new HashMap<>();
    if (id != null) {
      parameters.put("Account", id);
    }
    if (from != null) {
      parameters.put("From", from);
    }
    return run(() ->
        List.of(
            changedServer()
                .post("accounts/fork", parameters, AccountList.Changed.class)
                .account()));
  }

  @Command(name = "reset", description = "Restores the state that an account was created with.")
  int reset(
      @Parameters(paramLabel = "ID") String id,
      @Option(
              names = "--from",
              paramLabel = "ID",
              description = "Copies the current state of this account instead.")
          @Nullable String from) {
    return change(
        "accounts/reset",
        from == null ? Map.of("Account", id) : Map.of("Account", id, "From", from));
  }

  @Command(name = "drop", description = "Deletes an account with its tables and backups.")
  int drop(@Parameters(paramLabel = "ID") String id) {
    return change("accounts/drop", Map.of("Account", id));
  }

  private int change(String path, Map<String, String> parameters) {
    return run(() -> {
      changedServer().post(path, parameters);
      return List.of();
    });
  }

  private AdminClient changedServer() throws IOException {
    AdminClient client = server.client();
    PrintWriter err = Objects.requireNonNull(spec, "not parsed").commandLine().getErr();
    err.println("partita accounts: changes " + client.endpoint());
    return client;
  }

  private int run(Request request) {
    CommandLine command = Objects.requireNonNull(spec, "not parsed").commandLine();
    try {
      request.send().forEach(id -> command.getOut().println(Printable.line(id)));
      command.getOut().flush();
      return 0;
    } catch (IOException failure) {
      command.getErr().println("partita accounts: " + failure.getMessage());
      return 1;
    }
  }
}
