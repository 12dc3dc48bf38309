package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Transport;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The other tests of a {@link TestCluster} also use direct appends, beside gRPC. */
@Tag("slow")
class DirectAppendsTest {
  @AutoClose private TestCluster cluster;
  private TestAppends appends;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new TestCluster(3, directory);
    appends = cluster.network.appends;
    appends.refused = 0;
    putUntilAccepted(20);
  }

  private void putUntilAccepted(int more) {
    int count = appends.accepted.get() + more;
    for (int number = 0; appends.accepted.get() < count; number++) {
      cluster.put("key" + number % 50, "value" + number);
    }
  }

  private void assertEqualReplicas() {
    cluster.awaitEqualPositions();
    List<String> contents = TestCluster.contents(cluster.replica(0).store());
    assertEquals(contents, TestCluster.contents(cluster.replica(1).store()));
    assertEquals(contents, TestCluster.contents(cluster.replica(2).store()));
  }

  @Test
  void lostResponsesLateRequestsAndLargeEntriesFallBackToGrpcAndReturn() {
    appends.unanswered = 100;
    putUntilAccepted(100);
    appends.unanswered = 0;
    cluster.put("large", "x".repeat(400_000));
    appends.refused = 1_000;
    cluster.put("refused", "all");
    appends.refused = 0;

    putUntilAccepted(20);

    assertEqualReplicas();
  }

  @Test
  void aDirectResponseDoesNotProveThatGrpcWorks() {
    TestCluster.await(() -> {
      cluster.put("key", "value");
      Set<RaftPeerId> answering = new HashSet<>();
      cluster.leader().log.leadership().member().addOthers(new HashSet<>(), answering);
      return answering.isEmpty();
    });
  }

  @Test
  void aFollowerTakesOnlyTheNextEntriesOfItsLeader() throws Exception {
    // A request that would be next, but for one difference.
    appends.refused = 1_000;
    cluster.put("last", "entry");
    assertEqualReplicas();
    TestAppends.Delivery old = appends.last;
    int follower = cluster.members.stream().map(Member::id).toList().indexOf(old.to());
    RaftMember member = cluster.replica(follower).log.leadership().member();
    AppendEntriesRequestProto.Builder builder =
        AppendEntriesRequestProto.parseFrom(old.request().body()).toBuilder();
    TermIndex end = member.lastEntry();
    LogEntryProto entry = builder.getEntries(0).toBuilder().setIndex(end.getIndex() + 1).build();
    AppendEntriesRequestProto next =
        builder.setPreviousLog(end.toProto()).clearEntries().addEntries(entry).build();
    RaftRpcRequestProto.Builder otherIncarnation =
        next.getServerRequest().toBuilder().setReplyId(ByteString.copyFromUtf8(old.to() + ".9"));

    assertDeclined(old, old.from(), old.request().body());
    assertDeclined(old, old.from(), new byte[] {-1, -1});
    assertDeclined(old, "stranger", next.toByteArray());
    assertDeclined(
        old, old.from(), next.toBuilder().setLeaderTerm(member.term() + 1).build().toByteArray());
    assertDeclined(old, old.from(), next.toBuilder().setLeaderTerm(0).build().toByteArray());
    assertDeclined(
        old, old.from(), next.toBuilder().setServerRequest(otherIncarnation).build().toByteArray());
  }

  private void assertDeclined(TestAppends.Delivery like, String from, byte[] body) {
    Transport.Request request = new Transport.Request(TestAppends.KIND, body, 1_024, 1_000);
    assertEquals(
        0, appends.deliver(new TestAppends.Delivery(from, like.to(), request), 0).join().length);
  }
}
