package dev.partita.inspect;

import dev.partita.base.Transport;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.inspect.capture.Inspector;
import dev.partita.inspect.traffic.Traffic;
import dev.partita.json.JsonRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The requests and the advice of all nodes, as JSON. Thread-safe. */
public final class Inspection {
  /** The position before all requests. */
  public static final String START = "start";

  private static final String COMMAND = "Command";
  private static final String REQUESTS = "Requests";
  private static final String SILENT = "SilentNodes";
  private static final Pattern POSITION = Pattern.compile("(.+):([0-9]{1,18})");

  private final Inspector inspector;
  private final Advisor advisor;
  private final Nodes nodes;

  /** Answers other nodes from now on. {@code network} is null on a single server. */
  public Inspection(
      Inspector inspector,
      Advisor advisor,
      TableCatalog catalog,
      String node,
      @Nullable Transport network) {
    this.inspector = inspector;
    this.advisor = advisor;
    this.nodes = new Nodes(catalog, node, network, Thread::startVirtualThread, this::answer);
  }

  private Map<String, Object> answer(Map<String, Object> question) {
    return switch (String.valueOf(question.get(COMMAND))) {
      case REQUESTS ->
          inspector.requests(
              question.containsKey("From") ? number(question, "From") : null,
              (int) number(question, "Limit"));
      case "Traffic" -> inspector.traffic().toTree();
      case "Clear" -> {
        inspector.clear();
        yield Map.of("Cleared", true);
      }
      default -> Map.of();
    };
  }

  private static long number(Map<String, Object> object, String name) {
    return object.get(name) instanceof Number number ? number.longValue() : 0;
  }

  /**
   * Up to {@code limit} requests of each node, the oldest first.
   *
   * @param after {@link #START} or the {@code Next} of an earlier result; null for the newest
   * @throws IllegalArgumentException if {@code after} is neither
   */
  public CompletableFuture<Map<String, Object>> requests(@Nullable String after, int limit) {
    Map<String, Long> positions = positions(after);
    return nodes
        .ask(node ->
            after == null
                ? Map.of(COMMAND, REQUESTS, "Limit", limit)
                : Map.of(
                    COMMAND, REQUESTS, "Limit", limit, "From", positions.getOrDefault(node, 0L)))
        .thenApply(answers -> merge(answers, positions));
  }

  private static Map<String, Long> positions(@Nullable String after) {
    Map<String, Long> positions = new TreeMap<>();
    if (after != null && !after.equals(START)) {
      for (String part : after.split(",", -1)) {
        Matcher position = POSITION.matcher(part);
        if (!position.matches()) {
          throw new IllegalArgumentException("After must be start, or the Next of a response");
        }
        positions.put(position.group(1), Long.valueOf(position.group(2)));
      }
    }
    return positions;
  }

  private static Map<String, Object> merge(Nodes.Answers answers, Map<String, Long> positions) {
    List<Map<Object, Object>> requests = new ArrayList<>();
    answers
        .byNode()
        .forEach((node, page) -> {
          positions.put(node, number(page, "Next"));
          for (Object request : page.get(REQUESTS) instanceof List<?> list ? list : List.of()) {
            Map<Object, Object> located = new LinkedHashMap<>((Map<?, ?>) request);
            located.put("Node", node);
            requests.add(located);
          }
        });
    requests.sort(
        Comparator.comparingDouble(
            each -> each.get("Time") instanceof Number time ? time.doubleValue() : 0));
    Collection<Map<String, Object>> pages = answers.byNode().values();
    Map<String, Object> result = new LinkedHashMap<>();
    result.put(
        "Next",
        positions.entrySet().stream()
            .map(each -> each.getKey() + ":" + each.getValue())
            .collect(Collectors.joining(",")));
    result.put("More", pages.stream().anyMatch(page -> Boolean.TRUE.equals(page.get("More"))));
    result.put("Dropped", pages.stream().mapToLong(page -> number(page, "Dropped")).sum());
    result.put(SILENT, answers.silent());
    result.put(REQUESTS, requests);
    return result;
  }

  /**
   * The access patterns with their cost at {@code rate} requests a second, and the advice.
   *
   * @param isSuite whether to merge all accounts, and tables with generated suffixes
   */
  public CompletableFuture<Map<String, Object>> advice(double rate, boolean isSuite) {
    return nodes
        .ask(_ -> Map.of(COMMAND, "Traffic"))
        .thenCompose(answers -> {
          Traffic all = Traffic.NONE;
          for (Map.Entry<String, Map<String, Object>> node : answers.byNode().entrySet()) {
            try {
              all = all.plus(JsonRecord.fromTree(Traffic.class, node.getValue()));
            } catch (IOException malformed) {
              answers.silent().add(node.getKey());
            }
          }
          Map<String, Object> report = new LinkedHashMap<>(Map.of(SILENT, answers.silent()));
          return advisor
              .report(all, rate, isSuite)
              .thenApply(advice -> {
                report.putAll(advice);
                return report;
              });
        });
  }

  /** Makes all nodes forget their requests, and with {@code isSuite} all accounts. */
  public CompletableFuture<Map<String, Object>> clear(boolean isSuite) {
    if (isSuite) {
      advisor.clearSuite();
    }
    return nodes
        .ask(_ -> Map.of(COMMAND, "Clear"))
        .thenApply(answers -> Map.of(SILENT, answers.silent()));
  }
}
