package dev.partita.cli.inspect;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code partita requests}: the recent requests of all nodes. */
@Command(
    name = "requests",
    description = "Shows the recent requests to a server that was started with --inspect.",
    sortOptions = false,
    footer = {
      "",
      "Exit code: 0, 1 if the command failed or a node did not respond, 2 for wrong options."
    })
public final class RequestsCommand implements Callable<Integer> {
  private static final String PREFIX = "partita requests: ";
  private static final String UNREACHABLE = "unreachable";
  private static final int LIMIT_MAX = 1_000;
  private static final long POLL_MILLIS = 250;
  private static final int BODY_CHARACTERS_MAX = 200;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

  private final Surroundings surroundings;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-f", "--follow"},
      description = "Shows new requests too, until Ctrl-C.")
  private boolean follows;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The newest N of each node, up to 1000. Default: 50.")
  private @Nullable Integer limit;

  @Option(names = "--json", description = "Prints one JSON object a line, with the body.")
  private boolean isJson;

  @Option(names = "--clear", description = "Forgets all requests and access patterns instead.")
  private boolean clears;

  @Mixin private final AdminOptions server;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this.")
  @SuppressWarnings("UnusedVariable") // set by the parser
  private boolean help;

  /** Creates the command for these environment variables. */
  public RequestsCommand(Map<String, String> environment, Surroundings surroundings) {
    this.server = new AdminOptions(environment);
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws InterruptedException {
    CommandLine command = Objects.requireNonNull(spec, "not parsed").commandLine();
    if (clears && (follows || isJson || limit != null)) {
      throw new ParameterException(command, "--clear excludes --follow, --limit and --json");
    }
    if (limit != null && (limit < 1 || limit > LIMIT_MAX)) {
      throw new ParameterException(command, "--limit must be from 1 to " + LIMIT_MAX);
    }
    try {
      AdminClient client = server.client();
      JsonTree page =
          Responses.parse(
              clears
                  ? client.post("requests/clear", Map.of())
                  : client.get("requests?Limit=" + Objects.requireNonNullElse(limit, 50)));
      String silence = show(page, "", command);
      if (follows) {
        follow(client, page.get("Next").text(), silence, command);
      }
      return silence.isEmpty() ? 0 : 1;
    } catch (IOException failed) {
      command.getErr().println(PREFIX + Printable.line(String.valueOf(failed.getMessage())));
      return 1;
    }
  }

  /** Continues after a restart of the server, until the output is closed. */
  private void follow(AdminClient client, String start, String silenceAtStart, CommandLine command)
      throws InterruptedException {
    String next = start;
    String problem = silenceAtStart;
    boolean hasMore = false;
    while (!command.getOut().checkError()) {
      Thread.sleep(hasMore ? 0 : POLL_MILLIS);
      hasMore = false;
      try {
        String after = URLEncoder.encode(next, StandardCharsets.UTF_8);
        JsonTree page =
            Responses.parse(client.get("requests?Limit=" + LIMIT_MAX + "&After=" + after));
        problem = show(page, problem, command);
        next = page.get("Next").text();
        hasMore = Boolean.TRUE.equals(page.get("More").value());
      } catch (IOException failed) {
        if (!problem.equals(UNREACHABLE)) {
          command.getErr().println(PREFIX + Printable.line(failed.getMessage() + "; retrying"));
        }
        problem = UNREACHABLE;
      }
    }
  }

  /** Returns which nodes are silent, and reports that if it has changed. */
  private String show(JsonTree page, String silenceBefore, CommandLine command) {
    String silence = Responses.silence(page);
    if (!silence.isEmpty() && !silence.equals(silenceBefore)) {
      command.getErr().println(PREFIX + silence);
    }
    if (!clears && Responses.count(page, "Dropped") > 0) {
      command
          .getErr()
          .println(
              PREFIX + Responses.number(page, "Dropped", 0) + " requests left the buffer unseen");
    }
    for (JsonTree request : page.get("Requests").elements()) {
      command.getOut().println(isJson ? Printable.line(request.json()) : line(request));
    }
    command.getOut().flush();
    return silence;
  }

  private String line(JsonTree request) {
    long millis = request.get("Time").number().movePointRight(3).longValue();
    StringJoiner line = new StringJoiner("  ");
    line.add(
        surroundings.faint(
            TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()))));
    line.add(
        surroundings.bold(
            (Responses.text(request, "Operation") + " " + Responses.resource(request)).strip()));
    if (!request.get("Source").is("API")) {
      line.add(Responses.text(request, "Source"));
    }
    if (Responses.count(request, "ItemsRead") > 0) {
      line.add(
          Responses.number(request, "ItemsReturned", 0)
              + " of "
              + Responses.number(request, "ItemsRead", 0)
              + " items");
    }
    if (request.get("VectorSearchBytes").isThere()) {
      line.add(Responses.number(request, "VectorSearchBytes", 0) + " bytes");
    }
    for (String access : List.of("Read", "Write")) {
      if (request.get(access + "Units").number().signum() > 0) {
        line.add(Responses.number(request, access + "Units", 1) + " " + access.charAt(0) + "CU");
      }
    }
    line.add(Responses.number(request, "Milliseconds", 2) + " ms");
    if (!request.get("Error").text().isEmpty()) {
      line.add(
          surroundings.alarming(
              Responses.text(request, "Error") + ": " + Responses.text(request, "Message")));
    }
    return line.add(content(request)).toString();
  }

  /** Expressions do not name the key of a single item; the body does. */
  private static String content(JsonTree request) {
    String expressions = Responses.text(request, "Expressions");
    if (!expressions.isEmpty() && !request.get("Operation").text().endsWith("Item")) {
      return expressions;
    }
    String body = Responses.text(request, "Body");
    String start =
        body.length() > BODY_CHARACTERS_MAX ? body.substring(0, BODY_CHARACTERS_MAX) + "..." : body;
    return expressions.isEmpty() ? start : expressions + "  " + start;
  }
}
