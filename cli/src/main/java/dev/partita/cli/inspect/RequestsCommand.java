package dev.partita.cli.inspect;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.inspect.traffic.RequestPage;
import dev.partita.json.JsonRecord;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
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
      String response =
          clears
              ? client.post("requests/clear", Map.of())
              : client.get("requests?Limit=" + Objects.requireNonNullElse(limit, 50));
      RequestPage page = JsonRecord.parse(RequestPage.class, response);
      String silence = show(response, page, "", command);
      if (follows) {
        follow(client, page.next(), silence, command);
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
        String response = client.get("requests?Limit=" + LIMIT_MAX + "&After=" + after);
        RequestPage page = JsonRecord.parse(RequestPage.class, response);
        problem = show(response, page, problem, command);
        next = page.next();
        hasMore = page.hasMore();
      } catch (IOException failed) {
        if (!problem.equals(UNREACHABLE)) {
          command.getErr().println(PREFIX + Printable.line(failed.getMessage() + "; retrying"));
        }
        problem = UNREACHABLE;
      }
    }
  }

  /** Returns which nodes are silent, and reports that if it has changed. */
  private String show(String response, RequestPage page, String silenceBefore, CommandLine command)
      throws IOException {
    String silence = Responses.silence(page.silentNodes());
    if (!silence.isEmpty() && !silence.equals(silenceBefore)) {
      command.getErr().println(PREFIX + silence);
    }
    if (!clears && page.dropped() > 0) {
      command
          .getErr()
          .println(
              PREFIX + Responses.number(page.dropped(), 0) + " requests left the buffer unseen");
    }
    if (isJson) {
      // The tree keeps the members that only a newer server knows.
      JsonTree tree = JsonTree.parse(response.getBytes(StandardCharsets.UTF_8));
      for (JsonTree request : tree.get("Requests").elements()) {
        command.getOut().println(Printable.line(request.json()));
      }
    } else {
      page.requests().forEach(each -> command.getOut().println(line(each.request())));
    }
    command.getOut().flush();
    return silence;
  }

  private String line(RequestPage.Request request) {
    long millis = Math.round(request.time() * 1_000);
    StringJoiner line = new StringJoiner("  ");
    line.add(
        surroundings.faint(
            TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()))));
    line.add(
        surroundings.bold(
            (Printable.line(request.shape().operation())
                    + " "
                    + Responses.resource(request.shape()))
                .strip()));
    if (!request.source().equals("API")) {
      line.add(Printable.line(request.source()));
    }
    if (request.itemsRead() > 0) {
      line.add(
          Responses.number(request.itemsReturned(), 0)
              + " of "
              + Responses.number(request.itemsRead(), 0)
              + " items");
    }
    if (request.vectorSearchBytes() != null) {
      line.add(Responses.number(request.vectorSearchBytes(), 0) + " bytes");
    }
    if (request.readUnits() > 0) {
      line.add(Responses.number(request.readUnits(), 1) + " RCU");
    }
    if (request.writeUnits() > 0) {
      line.add(Responses.number(request.writeUnits(), 1) + " WCU");
    }
    line.add(Responses.number(request.milliseconds(), 2) + " ms");
    if (request.error() != null) {
      line.add(surroundings.alarming(Printable.line(request.error() + ": " + request.message())));
    }
    return line.add(content(request)).toString();
  }

  /** Expressions do not name the key of a single item; the body does. */
  private static String content(RequestPage.Request request) {
    String expressions = Printable.line(request.expressions());
    if (!expressions.isEmpty() && !request.shape().operation().endsWith("Item")) {
      return expressions;
    }
    String body = Printable.line(request.body());
    String start =
        body.length() > BODY_CHARACTERS_MAX ? body.substring(0, BODY_CHARACTERS_MAX) + "..." : body;
    return expressions.isEmpty() ? start : expressions + "  " + start;
  }
}
