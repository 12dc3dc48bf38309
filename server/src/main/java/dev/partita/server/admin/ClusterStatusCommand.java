package dev.partita.server.admin;

import dev.partita.base.NodeId;
import dev.partita.cluster.NodeControl;
import dev.partita.cluster.health.ClusterVerdict;
import dev.partita.cluster.health.DiskVerdict;
import dev.partita.cluster.health.LossTolerance;
import dev.partita.cluster.links.StatusRelay;
import dev.partita.engine.cluster.NodeCalls;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.json.JsonRecord;
import dev.partita.server.admin.response.Activity;
import dev.partita.server.admin.response.Backlog;
import dev.partita.server.admin.response.ClusterReport;
import dev.partita.server.admin.response.NodeHealth;
import dev.partita.server.admin.response.NodeStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code GET /_partita/cluster}: the nodes of the cluster, each with what it says of itself. */
final class ClusterStatusCommand implements AdminCommand.Action {
  /** Lists the problems of clocks, which can last for years, but leaves them out of the verdict. */
  private static final String IGNORE_CLOCKS = "IgnoreClocks";

  /** The same for stalled backlogs, so that an outage elsewhere need not stop a rolling restart. */
  private static final String IGNORE_BACKLOGS = "IgnoreBacklogs";

  /** Does not ask for the tables of each node, which no verdict needs. */
  private static final String BRIEF = "Brief";

  static final List<String> PARAMETERS = List.of(IGNORE_CLOCKS, IGNORE_BACKLOGS, BRIEF);

  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterStatusCommand.class);

  private final AdminContext parts;
  private final StatusCommand status;
  private final Supplier<Activity> activity;
  private final Supplier<Set<String>> fullDisks;
  private final NodeControl control;
  private final @Nullable StatusRelay relay;

  ClusterStatusCommand(
      AdminContext parts,
      StatusCommand status,
      Supplier<Activity> activity,
      Supplier<Set<String>> fullDisks,
      NodeControl control,
      @Nullable NodeCondition condition) {
    this.fullDisks = fullDisks;
    this.activity = activity;
    this.parts = parts;
    this.status = status;
    this.control = control;
    this.relay =
        condition == null
            ? null
            : new StatusRelay(condition.network(), condition.links(), control::ask);
    control.answerWith(() -> forPeer(status.status()), () -> forPeer(status.brief()));
  }

  private byte[] forPeer(NodeStatus own) {
    return AdminJson.write(own.withLeaderActivity(activity.get()).toTree());
  }

  @Override
  public void run(AdminParameters parameters, AdminReply reply) throws AdminException {
    boolean ignoresClocks = parameters.flag(IGNORE_CLOCKS);
    boolean ignoresBacklogs = parameters.flag(IGNORE_BACKLOGS);
    boolean isBrief = parameters.flag(BRIEF);
    List<ClusterNode> members = List.copyOf(parts.catalog().membership().members());
    askAll(
        members,
        isBrief,
        statuses -> reply.done(report(members, statuses, ignoresClocks, ignoresBacklogs).toTree()));
  }

  /** The brief status of each node that responds. */
  void briefStatuses(Consumer<Collection<NodeStatus>> end) {
    List<ClusterNode> members = List.copyOf(parts.catalog().membership().members());
    askAll(members, /* isBrief= */ true, statuses -> end.accept(statuses.values()));
  }

  private void askAll(
      List<ClusterNode> members, boolean isBrief, Consumer<Map<NodeId, NodeStatus>> end) {
    NodeCalls<NodeStatus> calls = new NodeCalls<>();
    members.forEach(node -> ask(node.id(), isBrief, calls.expect(node.id())));
    calls.whenDone((statuses, _) -> end.accept(statuses));
  }

  private void ask(NodeId node, boolean isBrief, Consumer<@Nullable NodeStatus> end) {
    if (parts.place() != null && node.text().equals(parts.place().node())) {
      end.accept((isBrief ? status.brief() : status.status()).withLeaderActivity(activity.get()));
      return;
    }
    BiConsumer<NodeId, Consumer<byte @Nullable []>> direct =
        isBrief ? control::askBrief : control::ask;
    Consumer<byte @Nullable []> received =
        json -> end.accept(json == null ? null : read(node, json));
    if (relay == null) {
      direct.accept(node, received);
    } else {
      relay.ask(node, direct, received);
    }
  }

  /** A node whose status is malformed is reported like one that does not respond. */
  private static @Nullable NodeStatus read(NodeId node, byte[] json) {
    try {
      return JsonRecord.fromTree(NodeStatus.class, AdminJson.read(json));
    } catch (AdminException | IOException malformed) {
      LOGGER.warn("failed to read the status of node {}: {}", node.text(), malformed.getMessage());
      return null;
    }
  }

  private ClusterReport report(
      List<ClusterNode> members,
      Map<NodeId, NodeStatus> statuses,
      boolean ignoresClocks,
      boolean ignoresBacklogs) {
    List<ClusterReport.Member> nodes = new ArrayList<>();
    Map<NodeId, Map<Integer, ClusterVerdict.Replica>> replicas = new TreeMap<>();
    Map<String, NodeHealth> healths = new TreeMap<>();
    Set<String> silent = new TreeSet<>();
    Set<String> full = new TreeSet<>(fullDisks.get());
    Activity ofLeader = Activity.NONE;

    for (ClusterNode node : members) {
      NodeStatus reported = statuses.get(node.id());
      if (reported == null) {
        silent.add(node.id().text());
      } else {
        replicas.put(node.id(), ReplicaAdmin.replicasOf(reported));
        NodeHealth health = reported.health();
        if (health != null) {
          healths.put(node.id().text(), health);
          if (health.isDiskFull()) {
            full.add(node.id().text());
          }
        }

        Activity own = reported.leaderActivity();
        if (own != null && own.moves() != null) {
          ofLeader = own;
        }
      }
      nodes.add(member(node, reported));
    }
    List<String> names = members.stream().map(node -> node.id().text()).toList();
    HealthVerdict health =
        new HealthVerdict(healths, names, silent, node -> control.isStarting(new NodeId(node)));
    ClusterVerdict verdict = judgeReplicas(replicas, statuses, ofLeader.spaceShortage());
    verdict = DiskVerdict.add(verdict, parts.catalog().membership(), replicas.keySet(), full);
    full.removeAll(silent);
    verdict = health.addLinks(verdict, full);
    verdict = DivergenceVerdict.add(verdict, statuses.values());
    verdict = health.addNodes(verdict);
    verdict = DivergenceVerdict.addPreserved(verdict, healths);
    ClusterVerdict withClocks = ClockVerdict.add(verdict, statuses.values());
    verdict = ignoresClocks ? verdict : withClocks;
    List<Backlog> backlogs = Backlogs.of(statuses.values());
    List<String> stores = Backlogs.storeProblems(statuses.values());
    if (!ignoresBacklogs) {
      verdict = Backlogs.judge(Backlogs.judgeStores(verdict, stores), backlogs);
    }
    String uncertainty = health.uncertainty();
    return new ClusterReport(
        parts.catalog().format(),
        nodes,
        GrowthRoutes.groupStates(parts.catalog()),
        ofLeader,
        backlogs,
        verdict.verdict(),
        Stream.of(withClocks.problems(), stores, Backlogs.problems(backlogs))
            .flatMap(List::stream)
            .toList(),
        verdict.nextStep(),
        uncertainty == null ? tolerance(replicas) : unknownTolerance(members, uncertainty));
  }

  private static ClusterReport.Member member(ClusterNode node, @Nullable NodeStatus reported) {
    return new ClusterReport.Member(
        node.id().text(),
        node.zone(),
        node.state().name(),
        node.host() + ":" + node.port(),
        node.replicasMax(),
        reported == null ? null : reported.withLeaderActivity(null).withoutInvalidRecords());
  }

  private ClusterVerdict judgeReplicas(
      Map<NodeId, Map<Integer, ClusterVerdict.Replica>> replicas,
      Map<NodeId, NodeStatus> statuses,
      Activity.@Nullable SpaceShortage shortage) {
    boolean isFinalizeDue =
        statuses.values().stream()
            .map(node -> node.place().newestFormat())
            .allMatch(newest -> newest != null && newest > parts.catalog().format());
    ClusterVerdict verdict =
        ClusterVerdict.of(parts.catalog().membership(), replicas, shortage != null, isFinalizeDue);
    return SpaceVerdict.add(verdict, statuses.values(), shortage);
  }

  private ClusterReport.Tolerance tolerance(
      Map<NodeId, Map<Integer, ClusterVerdict.Replica>> replicas) {
    LossTolerance tolerance = LossTolerance.of(parts.catalog().membership(), replicas);
    return new ClusterReport.Tolerance(
        tolerance.text(), tolerance.criticalNodes(), tolerance.criticalZones());
  }

  /** Any node may be the one that connects the others. */
  private static ClusterReport.Tolerance unknownTolerance(List<ClusterNode> members, String cause) {
    return new ClusterReport.Tolerance(
        "unknown while " + cause,
        members.stream().map(node -> node.id().text()).toList(),
        members.stream().map(ClusterNode::zone).distinct().sorted().toList());
  }
}
