package dev.partita.cli.sql;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Printable;
import dev.partita.client.ApiClient;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** Runs statements without interaction. */
final class Script {
  private final ApiClient client;
  private final StatementRunner runner;
  private final ResultTable table;
  private final boolean json;
  private final PrintWriter out;
  private final PrintWriter err;
  private boolean hasRun;
  private boolean hasChanged;

  Script(
      ApiClient client, Surroundings surroundings, boolean json, PrintWriter out, PrintWriter err) {
    this.client = client;
    this.runner = new StatementRunner(client, new TableNames(client));
    this.table = new ResultTable(surroundings, Integer.MAX_VALUE);
    this.json = json;
    this.out = out;
    this.err = err;
  }

  /** Runs all statements in a text. The last one needs no semicolon. */
  void runAll(String text) throws IOException {
    StatementReader.Statements read = StatementReader.read(text);
    for (String statement : read.statements()) {
      run(statement);
    }
    if (read.isOpen()) {
      run(read.rest());
    }
  }

  void run(String statement) throws IOException {
    boolean changes = !StatementReader.isSelect(statement);
    if (!hasRun || (changes && !hasChanged)) {
      err.println(
          "partita sql: " + (changes ? "changes " : "reads ") + client.endpoint().address());
    }
    hasRun = true;
    hasChanged |= changes;
    String summary = runner.run(statement, this::show);
    if (!json) {
      out.println(summary);
    }
    out.flush();
  }

  private boolean show(List<JsonTree> items, List<String> keys, boolean isLast) throws IOException {
    if (json) {
      items.forEach(item -> out.println(Printable.line(item.json())));
    } else {
      table.lines(items, keys).forEach(out::println);
    }
    if (out.checkError()) {
      throw new IOException("the output was closed");
    }
    return true;
  }
}
