package dev.partita.server.setting;

import dev.partita.engine.testcontrol.AwsHabits;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the text of a setting to its value. */
public final class Parser<T> {
  /** The launcher, {@code lib/memory.sh}, accepts the same sizes. */
  private static final Pattern SIZE = Pattern.compile("(0|[1-9][0-9]{0,5})(?:\\.([0-9]))?([MmGg])");

  private static final Pattern ORIGIN = Pattern.compile("\\*|(?i)[a-z][a-z0-9+.-]*://[^/,\\s]+");

  /** Any text. */
  static final Parser<String> TEXT = new Parser<>(Function.identity());

  /** Any text, which may be a path. */
  static final Parser<String> PATH_TEXT = new Parser<>(Function.identity(), /* isPath= */ true);

  static final Parser<Optional<Path>> FILE = path("is not a file name");
  static final Parser<List<Path>> FILES = new Parser<>(Parser::files, /* isPath= */ true);

  /** One {@code NAME=VALUE} on each line. */
  static final Parser<Map<String, String>> ASSIGNMENTS = new Parser<>(Parser::assignments);

  static final Parser<Boolean> BOOLEAN =
      oneOf(Map.of("true", true, "false", false), "is neither true nor false");
  static final Parser<Duration> SECONDS = seconds("[0-9]{1,9}", "is not a number of seconds");
  static final Parser<Integer> PORT = new Parser<>(Parser::port);
  static final Parser<List<String>> ORIGINS = new Parser<>(Parser::origins);

  /** Empty for {@code auto}. */
  static final Parser<OptionalInt> GROUPS = new Parser<>(Parser::groups);

  /** 0 for {@code auto}. */
  static final Parser<Long> CANDIDATES = new Parser<>(Parser::candidates);

  /** Empty for {@code auto}. */
  static final Parser<OptionalDouble> RECALL = new Parser<>(Parser::recall);

  /** Empty for none, so that a start loads none of their classes. */
  static final Parser<Optional<AwsHabits>> HABITS = new Parser<>(Parser::habits);

  private final Function<String, T> function;
  private final boolean isPath;

  private Parser(Function<String, T> function) {
    this(function, /* isPath= */ false);
  }

  private Parser(Function<String, T> function, boolean isPath) {
    this.function = function;
    this.isPath = isPath;
  }

  /**
   * Parses a text.
   *
   * @throws IllegalArgumentException if it is invalid; the message is for the user
   */
  public T parse(String text) {
    return function.apply(text);
  }

  /** Whether the value may name a file or directory. */
  public boolean isPath() {
    return isPath;
  }

  /** Whether the value has one element on each line, so that its option may be repeated. */
  public boolean isList() {
    return equals(FILES) || equals(ASSIGNMENTS);
  }

  /** Whether {@code text} is an origin as browsers write it, or *. */
  public static boolean isOrigin(String text) {
    return ORIGIN.matcher(text).matches();
  }

  /** Text that matches {@code regex}. Every {@code error} continues after the quoted text. */
  static Parser<String> text(String regex, String error) {
    return new Parser<>(text -> matching(text, regex, error));
  }

  /** A number whose digits match {@code regex}. */
  static Parser<Long> number(String regex, String error) {
    return new Parser<>(text -> Long.parseLong(matching(text, regex, error)));
  }

  /** A number of seconds whose digits match {@code regex}. */
  static Parser<Duration> seconds(String regex, String error) {
    return new Parser<>(text -> Duration.ofSeconds(Long.parseLong(matching(text, regex, error))));
  }

  /** One of some words, in any case. The keys of {@code choices} are in lower case. */
  static <T> Parser<T> oneOf(Map<String, T> choices, String error) {
    return new Parser<>(text -> {
      T choice = choices.get(text.toLowerCase(Locale.ROOT));
      if (choice == null) {
        throw invalid(text, error);
      }
      return choice;
    });
  }

  /** A path; empty for an empty text. */
  static Parser<Optional<Path>> path(String error) {
    return new Parser<>(
        text -> {
          try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
          } catch (InvalidPathException e) {
            throw invalid(text, error);
          }
        },
        /* isPath= */ true);
  }

  /** A number of bytes, such as {@code 1.5G}, that is no less than the size {@code minimum}. */
  static Parser<Long> size(String minimum) {
    return new Parser<>(text -> {
      long bytes = bytes(text);
      if (bytes < bytes(minimum)) {
        throw invalid(text, "is too small; the minimum is " + minimum);
      }
      return bytes;
    });
  }

  private static List<Path> files(String text) {
    return text.lines().flatMap(line -> FILE.parse(line).stream()).toList();
  }

  private static Map<String, String> assignments(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String line : text.lines().toList()) {
      int equals = line.indexOf('=');
      if (equals < 1) {
        throw invalid(line, "is not NAME=VALUE");
      }
      if (values.put(line.substring(0, equals), line.substring(equals + 1)) != null) {
        throw invalid(line.substring(0, equals), "is given twice");
      }
    }
    return values;
  }

  private static long bytes(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw invalid(text, "is not a size such as 512M or 1.5G");
    }
    long tenths = 10 * Long.parseLong(size.group(1));
    tenths += size.group(2) == null ? 0 : Long.parseLong(size.group(2));
    return (tenths << (size.group(3).equalsIgnoreCase("G") ? 30 : 20)) / 10;
  }

  private static int port(String text) {
    try {
      int port = Integer.parseInt(text);
      if (port >= 0 && port <= 65_535) {
        return port;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw invalid(text, "is not a port (0 to 65535)");
  }

  private static List<String> origins(String text) {
    List<String> origins = new ArrayList<>();
    for (String origin : text.split(",", -1)) {
      if (origin.isBlank()) {
        continue;
      }
      if (!isOrigin(origin.strip())) {
        throw invalid(
            text, "is not a list of origins (scheme://host or scheme://host:port), nor *");
      }
      origins.add(origin.strip());
    }
    return List.copyOf(origins);
  }

  private static OptionalInt groups(String text) {
    if (text.equalsIgnoreCase("auto")) {
      return OptionalInt.empty();
    }
    String error = "is not a number of replication groups (1 to 999999, or auto)";
    return OptionalInt.of(Integer.parseInt(matching(text, "[1-9][0-9]{0,5}", error)));
  }

  private static long candidates(String text) {
    String error = "is not a number from 1 to 9999, or auto";
    return text.equalsIgnoreCase("auto")
        ? 0
        : Long.parseLong(matching(text, "[1-9][0-9]{0,3}", error));
  }

  private static OptionalDouble recall(String text) {
    String error = "is not a recall from 0.5 to 0.999, or auto";
    return text.equalsIgnoreCase("auto")
        ? OptionalDouble.empty()
        : OptionalDouble.of(Double.parseDouble(matching(text, "0\\.[5-9][0-9]{0,2}", error)));
  }

  private static Optional<AwsHabits> habits(String text) {
    return text.isEmpty() || text.equalsIgnoreCase("false")
        ? Optional.empty()
        : Optional.of(AwsHabits.parse(text));
  }

  private static String matching(String text, String regex, String error) {
    if (!text.matches(regex)) {
      throw invalid(text, error);
    }
    return text;
  }

  private static IllegalArgumentException invalid(String text, String error) {
    return new IllegalArgumentException("'" + text + "' " + error);
  }
}
