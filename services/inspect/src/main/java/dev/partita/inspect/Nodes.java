package dev.partita.inspect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.base.Transport;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.json.Nulls;
import dev.partita.json.TreeReader;
import dev.partita.json.TreeWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Asks the inspectors of all nodes, and answers their questions. Messages are JSON. */
final class Nodes {
  private static final int KIND = PeerMessage.INSPECTION.kind();
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int ANSWER_BYTES_MAX = 12 << 20;
  private static final JsonFactory JSON = new JsonFactory();
  private static final TreeWriter WRITER =
      new TreeWriter(JSON, Nulls.OMIT, TreeWriter.Layout.COMPACT);
  private static final TreeReader READER = new TreeReader(Nulls.OMIT);

  private final TableCatalog catalog;
  private final String self;
  private final @Nullable Transport network;
  private final Executor threads;
  private final UnaryOperator<Map<String, Object>> here;

  /**
   * The answers by node.
   *
   * @param silent nodes that are down, run without an inspector, or have an older version
   */
  record Answers(Map<String, Map<String, Object>> byNode, List<String> silent) {}

  Nodes(
      TableCatalog catalog,
      String self,
      @Nullable Transport network,
      Executor threads,
      UnaryOperator<Map<String, Object>> here) {
    this.catalog = catalog;
    this.self = self;
    this.network = network;
    this.threads = threads;
    this.here = here;
    if (network != null) {
      network.receive(
          KIND,
          (_, request, responder) ->
              threads.execute(
                  () -> responder.answer(WRITER.toBytes(here.apply(read(request.body()))))));
    }
  }

  /** Sends each node its question. The result never fails. */
  CompletableFuture<Answers> ask(Function<String, Map<String, Object>> question) {
    Map<String, CompletableFuture<Map<String, Object>>> asked = new TreeMap<>();
    for (ClusterNode node : catalog.membership().members()) {
      if (network != null && !node.id().text().equals(self)) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        network.send(
            node.id(),
            new Transport.Request(
                KIND,
                WRITER.toBytes(question.apply(node.id().text())),
                ANSWER_BYTES_MAX,
                TIMEOUT_MILLIS),
            reply ->
                answer.complete(
                    reply instanceof Transport.Reply.Answer(byte[] body) ? body : new byte[0]));
        // Not on the network's thread: an answer can have megabytes.
        asked.put(node.id().text(), answer.thenApplyAsync(Nodes::read, threads));
      }
    }
    asked.put(self, CompletableFuture.completedFuture(here.apply(question.apply(self))));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .thenApply(_ -> {
          Answers answers = new Answers(new TreeMap<>(), new ArrayList<>());
          asked.forEach((node, answer) -> {
            if (answer.resultNow().isEmpty()) {
              answers.silent.add(node);
            } else {
              answers.byNode.put(node, answer.resultNow());
            }
          });
          return answers;
        });
  }

  /** Empty if it is malformed. */
  private static Map<String, Object> read(byte[] json) {
    try (JsonParser parser = JSON.createParser(json)) {
      parser.nextToken();
      return READER.readObject(parser);
    } catch (IOException malformed) {
      return Map.of();
    }
  }
}
