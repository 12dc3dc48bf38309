package dev.partita.replication.ratis;

import java.io.IOException;
import java.util.OptionalLong;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Dispatches the requests of other replicas that are not part of Raft. */
record ReplicaRequests(
    RatisLog log, Replica replica, Scrub scrub, StoreCopies copies, SegmentRequests segments) {
  ByteString answer(ByteString request) throws IOException {
    if (log.isFenced()) {
      throw new IOException("the replica is fenced");
    }
    if (request.equals(Scrub.REQUEST)) {
      scrub.makeDue();
      return ByteString.EMPTY;
    }
    if (request.equals(TermHistory.REQUEST)) {
      return ByteString.copyFrom(replica.history().encode());
    }
    if (request.equals(Divergence.DISPUTED)) {
      return log.divergence().isDisputed() ? request : ByteString.EMPTY;
    }
    OptionalLong reached = RollbackGuard.parseNotice(request);
    if (reached.isPresent()) {
      FollowerWatch watch = log.followerWatch();
      watch.fenceIfOutdated(watch.startedMember(), reached.getAsLong());
      return ByteString.EMPTY;
    }
    if (SegmentRequests.is(request)) {
      if (log.divergence().isDisputed()) {
        throw new IOException("the replica is disputed");
      }
      return segments.answer(request);
    }
    if (ReplicaComparison.is(request)) {
      return log.comparison().answer(request);
    }
    return MembershipQuestion.is(request)
        ? MembershipQuestion.answer(request, log.leadership())
        : copies.answer(request);
  }
}
