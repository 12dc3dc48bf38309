package dev.partita.cli.iam;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.partita.base.file.PrivateFiles;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The server connection and the output of one command. Methods that print return exit code 0. */
final class IamSession {
  /** Far above the limit of any policy, which does not count white space. */
  private static final int DOCUMENT_LENGTH_MAX = 256 << 10;

  private final AdminClient client;
  private final CommandLine command;
  private final boolean json;

  IamSession(AdminClient client, CommandLine command, boolean json) {
    this.client = client;
    this.command = command;
    this.json = json;
  }

  JsonTree ask(String name, Map<String, ?> members) throws IOException {
    return JsonTree.parse(client.post("iam/" + name, members).getBytes(UTF_8));
  }

  JsonTree change(String name, Map<String, ?> members) throws IOException {
    note("changes " + client.endpoint());
    JsonTree answer = ask(name, members);
    answer.get("Warnings").elements().forEach(warning -> note("warning: " + warning.text()));
    return answer;
  }

  void note(String message) {
    command.getErr().println("partita iam: " + Printable.line(message));
  }

  /** Prints a line for each member. */
  int show(JsonTree object) {
    List<List<String>> rows = new ArrayList<>();
    object.members().forEach((name, value) -> rows.add(List.of(name, cell(value))));
    rows.removeIf(row -> row.getFirst().equals("Warnings")); // They are on standard error.
    return print(object, Columns.of(rows, Set.of()));
  }

  /** Prints a table of the list {@code member}. */
  int list(JsonTree answer, String member, String... columns) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of(columns));
    for (JsonTree row : answer.get(member).elements()) {
      rows.add(Stream.of(columns).map(column -> cell(row.get(column))).toList());
    }
    return print(answer, Columns.of(rows, Set.of()));
  }

  /** Prints {@code text}, or with {@code --json} the response. */
  int print(JsonTree answer, String text) {
    command.getOut().print(json ? Printable.line(answer.json()) + "\n" : text);
    return 0;
  }

  private static String cell(JsonTree value) {
    String text =
        switch (value.value()) {
          case null -> "";
          case List<?> _ ->
              value.elements().stream().map(IamSession::cell).collect(Collectors.joining(","));
          case Map<?, ?> _ ->
              value.members().entrySet().stream()
                  .map(member -> member.getKey() + "=" + cell(member.getValue()))
                  .collect(Collectors.joining(","));
          case String string -> string;
          default -> value.json();
        };
    return text.isEmpty() ? "-" : Printable.line(text);
  }

  /**
   * Creates a secret and prints it, or writes it to a new file. The file is created first, because
   * the server shows a secret only once.
   */
  JsonTree secret(
      String name, Map<String, ?> members, @Nullable Path output, Function<JsonTree, String> text)
      throws IOException {
    if (output == null) {
      JsonTree answer = change(name, members);
      print(answer, text.apply(answer));
      return answer;
    }
    createPrivate(output);
    try {
      JsonTree answer = change(name, members);
      Files.writeString(output, json ? answer.json() + "\n" : text.apply(answer));
      note("wrote " + output);
      return answer;
    } catch (IOException failed) {
      Files.deleteIfExists(output);
      throw failed;
    }
  }

  private static void createPrivate(Path file) throws IOException {
    try {
      PrivateFiles.create(file);
    } catch (FileAlreadyExistsException exists) {
      throw new IOException(file + " already exists; --output needs a new file", exists);
    } catch (FileSystemException failed) {
      throw new IOException("failed to create " + file + ": " + failed, failed);
    }
  }

  /** Reads a policy, in any of the encodings that other files may have. */
  static String document(Path file) throws IOException {
    String text = read(file);
    // The server reports invalid JSON in AWS's words, which have no position.
    try (JsonParser parser = new JsonFactory().createParser(text)) {
      if (parser.nextToken() == null) {
        throw new IOException(file + ": the file is empty");
      }
      parser.skipChildren();
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "text follows the policy");
      }
    } catch (JsonProcessingException invalid) {
      JsonLocation at = invalid.getLocation();
      String position =
          at == null ? "" : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ";
      throw new IOException(
          file + ": " + position + "invalid JSON: " + JsonTree.reason(invalid), invalid);
    }
    return text;
  }

  private static String read(Path file) throws IOException {
    try {
      return TextReader.readAll(file, null, DOCUMENT_LENGTH_MAX);
    } catch (NoSuchFileException missing) {
      throw new IOException("no such file: " + file, missing);
    } catch (FileSystemException failed) {
      throw new IOException("failed to read " + file + ": " + failed, failed);
    }
  }
}
