package dev.partita.server.admin;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.engine.cluster.NodeCalls;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.scrub.IndexScrubber;
import dev.partita.engine.scrub.ScrubReport;
import dev.partita.peer.PeerNetwork;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks tables of a cluster. Each replication group is checked by one node that has a replica of
 * it, if possible by its leader; the node that was asked adds the results up.
 */
final class ClusterCheck {
  private static final int KIND = PeerMessage.INDEX_CHECK.kind();

  /** A check reads everything. If a node fails meanwhile, its connection breaks. */
  private static final int TIMEOUT_MILLIS = (int) TimeUnit.DAYS.toMillis(1);

  private static final int ANSWER_BYTES = 1 << 20;
  private static final int ANSWER_BYTES_PER_TABLE = 4 << 10;
  private static final int ANSWER_BYTES_MAX = 12 << 20;
  private static final int CONFLICT = 409;
  private static final int UNAVAILABLE = 503;

  /** Fields of a request. */
  private static final int TABLE = 1;

  private static final int INDEX = 2;
  private static final int GROUP = 3;

  /** The field of an answer; missing if the node checks something else. */
  private static final int REPORTS = 1;

  private static final String BUSY = "a check is running already";

  private final NodeId here;
  private final TableCatalog catalog;
  private final IndexScrubber scrubber;
  private final PeerNetwork network;

  /** Answers other nodes from now on. */
  ClusterCheck(NodeId here, TableCatalog catalog, IndexScrubber scrubber, PeerNetwork network) {
    this.here = here;
    this.catalog = catalog;
    this.scrubber = scrubber;
    this.network = network;
    network.receive(KIND, (_, request, responder) -> receive(request.body(), responder));
  }

  /** Checks tables, or one index of one. */
  void run(List<TableDescriptor> tables, @Nullable String indexName, AdminReply reply)
      throws AdminException {
    Map<NodeId, List<Integer>> groups = groupsByNode();
    NodeCalls<FieldReader> calls = new NodeCalls<>();
    groups.forEach((node, ofNode) -> {
      if (node.equals(here)) {
        Consumer<@Nullable FieldReader> local = calls.expect(node);
        check(tables, indexName, ofNode, body -> local.accept(FieldReader.ofRecord(body)));
      } else {
        calls.send(network, node, request(tables, indexName, ofNode), FieldReader::ofRecord);
      }
    });
    calls.whenDone((answers, failures) -> answer(answers, failures, reply));
  }

  /** Which node checks which groups. */
  private Map<NodeId, List<Integer>> groupsByNode() throws AdminException {
    Membership membership = catalog.membership();
    Map<NodeId, List<Integer>> groups = new TreeMap<>();
    for (int group : membership.groups(catalog.groupCount())) {
      if (membership.state(group) == GroupStatus.State.FOUNDING) {
        continue;
      }
      Placement placement = membership.placements().get(group);
      NodeId node =
          placement == null
              ? here
              : placement.nodes().stream().filter(this::isThere).findFirst().orElse(null);
      if (node == null) {
        throw new AdminException(
            UNAVAILABLE, "no node that has replication group " + group + " can be reached");
      }
      groups.computeIfAbsent(node, _ -> new ArrayList<>()).add(group);
    }
    return groups;
  }

  private boolean isThere(NodeId node) {
    PeerNetwork.PeerState state = network.state(node);
    return node.equals(here) || (state != null && state.connected());
  }

  private void check(
      List<TableDescriptor> tables,
      @Nullable String indexName,
      List<Integer> groups,
      Transport.Responder responder) {
    Consumer<List<ScrubReport>> done =
        reports -> {
          byte[] json = AdminJson.write(CheckIndexCommand.answer(reports));
          responder.answer(new FieldWriter().bytes(REPORTS, json).toRecord());
        };
    if (!scrubber.start(tables, indexName, group -> groups.contains(group.value()), done)) {
      responder.answer(new FieldWriter().toRecord());
    }
  }

  private static Transport.Request request(
      List<TableDescriptor> tables, @Nullable String indexName, List<Integer> groups) {
    FieldWriter question = new FieldWriter();
    tables.forEach(table -> question.text(TABLE, table.name()));
    groups.forEach(group -> question.text(GROUP, group.toString()));
    if (indexName != null) {
      question.text(INDEX, indexName);
    }
    int answerBytesMax =
        (int)
            Math.min(
                ANSWER_BYTES_MAX, ANSWER_BYTES + (long) ANSWER_BYTES_PER_TABLE * tables.size());
    return new Transport.Request(KIND, question.toRecord(), answerBytesMax, TIMEOUT_MILLIS);
  }

  private void receive(byte[] body, Transport.Responder responder) {
    FieldReader question = FieldReader.ofRecord(body);
    List<TableDescriptor> tables =
        question.texts(TABLE).stream().map(catalog::find).filter(Objects::nonNull).toList();
    check(
        tables,
        question.has(INDEX) ? question.text(INDEX) : null,
        question.texts(GROUP).stream().map(Integer::valueOf).toList(),
        responder);
  }

  private static void answer(
      Map<NodeId, FieldReader> answers, Map<NodeId, Transport.Reason> failures, AdminReply reply) {
    Map<NodeId, String> problems = new TreeMap<>();
    failures.forEach((node, reason) -> problems.put(node, reason.text()));
    answers.forEach((node, answer) -> {
      if (!answer.has(REPORTS)) {
        problems.put(node, BUSY);
      }
    });
    if (!problems.isEmpty()) {
      StringBuilder words = new StringBuilder("not everything was checked:");
      problems.forEach((node, why) -> words.append(" node " + node + ": " + why));
      reply.failed(problems.containsValue(BUSY) ? CONFLICT : UNAVAILABLE, words.toString());
      return;
    }
    Map<String, Object> sum = new LinkedHashMap<>();
    try {
      for (FieldReader part : answers.values()) {
        add(sum, AdminJson.read(part.bytes(REPORTS)));
      }
      reply.done(sum);
    } catch (AdminException malformed) {
      reply.failed(UNAVAILABLE, "nodes of the cluster do not understand each other");
    }
  }

  /** Adds an object of a report to the same one of another node. */
  private static void add(Map<String, Object> sum, Map<?, ?> part) {
    part.forEach((name, value) ->
        sum.merge(name.toString(), value, (left, right) -> sum(name.toString(), left, right)));
  }

  private static Object sum(String name, Object left, Object right) {
    return switch (name) {
      case "Tables" -> byName("TableName", (List<?>) left, (List<?>) right);
      case "Indexes" -> byName("IndexName", (List<?>) left, (List<?>) right);
      case "Differences" -> {
        List<Object> differences = new ArrayList<>((List<?>) left);
        differences.addAll((List<?>) right);
        yield differences.subList(0, Math.min(differences.size(), IndexScrubber.LISTED_MAX));
      }
      case "Consistent" -> left.equals(true) && right.equals(true);
      case "Milliseconds" -> Math.max((Long) left, (Long) right);
      case "Failure" -> left.equals(right) ? left : left + "; " + right;
      default -> left instanceof Long number ? (Object) (number + (Long) right) : left;
    };
  }

  private static List<Object> byName(String name, List<?> left, List<?> right) {
    Map<Object, Map<String, Object>> all = new LinkedHashMap<>();
    for (List<?> part : List.of(left, right)) {
      for (Object element : part) {
        Map<?, ?> object = (Map<?, ?>) element;
        add(all.computeIfAbsent(object.get(name), _ -> new LinkedHashMap<>()), object);
      }
    }
    return List.copyOf(all.values());
  }
}
