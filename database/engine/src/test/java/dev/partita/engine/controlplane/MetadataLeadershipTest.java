package dev.partita.engine.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.EmptyResponse;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.TableStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes of tables while the metadata group changes its leader. */
class MetadataLeadershipTest {
  private static final int ITEMS = 300;

  private final TestNode node = new TestNode(2);

  @AfterEach
  void close() {
    node.close();
  }

  private Answer submitCreation(String name) {
    Answer answer = new Answer();
    node.controlPlane.submit(
        name,
        maker ->
            new TableChange(
                maker.table(new TableDraft(name, TestNode.KEY, TestNode.ON_DEMAND, Map.of(), 4, 9)),
                new EmptyResponse()),
        answer);
    node.runSideFlows(0);
    return answer;
  }

  private static void assertUnavailable(String reason, Answer answer) {
    assertEquals(
        new ApiError(ErrorType.SERVICE_UNAVAILABLE, "Tables cannot be changed now: " + reason),
        answer.error());
  }

  @Test
  void aCreationWithAnUnknownOutcomeThatWasAppliedIsFinishedByTheNextLeader() {
    node.metadataLog.hold();
    Answer answer = submitCreation("abc");
    node.metadataLog.lose(true);
    node.runSideFlows(0);
    assertUnavailable("it is not known yet whether the change is stored", answer);
    node.metadataLog.flow();
    node.metadataLog.lead();
    node.runSideFlows(0);
    assertEquals(TableStatus.ACTIVE, node.table("abc").status());
  }

  @Test
  void aCreationWithAnUnknownOutcomeThatWasNotAppliedHasLeftNothing() {
    node.metadataLog.hold();
    Answer answer = submitCreation("abc");
    node.metadataLog.lose(false);
    node.runSideFlows(0);
    assertUnavailable("it is not known yet whether the change is stored", answer);
    node.metadataLog.flow();
    node.metadataLog.lead();
    node.runSideFlows(0);
    assertNull(node.catalog.find("abc"));
    assertNull(submitCreation("abc").error());
    assertEquals(TableStatus.ACTIVE, node.table("abc").status());
  }

  /**
   * The table is stored as CREATING; what would make it ACTIVE is under way when the leader falls.
   */
  @Test
  void aRequestIsAnsweredAndItsJobGoesOnWhenTheLeaderFallsInBetween() {
    node.metadataLog.hold();
    Answer answer = submitCreation("abc");
    node.metadataLog.release(null);
    node.runSideFlows(0);
    assertFalse(answer.isThere());
    node.metadataLog.follow("elsewhere");
    node.metadataLog.lose(false);
    node.runSideFlows(0);
    assertNull(answer.error());
    assertEquals(TableStatus.CREATING, node.table("abc").status());
    assertUnavailable("another replica leads the group", submitCreation("def"));
    node.metadataLog.flow();
    node.metadataLog.lead();
    node.runSideFlows(0);
    assertEquals(TableStatus.ACTIVE, node.table("abc").status());
  }

  @Test
  void aBackfillEndsWithItsLeadershipAndBeginsAnewWithTheNext() {
    node.create("abc");
    for (int item = 0; item < ITEMS; item++) {
      node.put("abc", "k" + item, "x" + item, item);
    }
    node.addIndex("abc", "i", "x");
    assertEquals(1, node.controlPlane.backfillProgress().size());
    node.metadataLog.follow("elsewhere");
    assertEquals(0, node.controlPlane.backfillProgress().size());
    node.runSideFlows();
    assertEquals(IndexStatus.CREATING, indexStatus());
    node.metadataLog.lead();
    node.await(() -> indexStatus() == IndexStatus.ACTIVE);
    assertEquals(
        ITEMS, node.rows(node.table("abc").derived().propagatedIndexes().getFirst(), "x").size());
    assertEquals(DerivedData.NONE.backfills(), node.table("abc").derived().backfills());
  }

  @Test
  void aDeposedLeaderThatSeesTheNextLeadersDescriptorLeavesIt() {
    node.create("abc");
    node.metadataLog.hold();
    submitSubscription("old");
    node.metadataLog.release(null);
    node.metadataLog.loseLease();
    PartitionDescriptor next = installAsNextLeader();

    node.runSideFlows();

    assertEquals(next, firstGroup().descriptor(next.id()));
  }

  @Test
  void aDelayedCommandOfADeposedLeaderLeavesTheNextLeadersDescriptor() {
    node.create("abc");
    var log = node.dataLogs.get(firstGroup().id().value() - 1);
    log.hold();
    PartitionDescriptor next = installAsNextLeader();
    submitSubscription("old");
    node.metadataLog.follow("elsewhere");

    log.flow();
    log.release(null);
    node.runSideFlows();

    assertEquals(next, firstGroup().descriptor(next.id()));
  }

  /** A partition that the next leader has moved away has an empty range too. */
  @Test
  void aDeposedLeaderDoesNotRemoveAPartitionThatLooksEmptied() {
    node.create("abc");
    PartitionDescriptor partition = node.table("abc").partitionDescriptor(0);
    firstGroup()
        .submit(new GroupCommand.EmptyPartition(partition.id(), partition.tableId(), _ -> {}));
    node.metadataLog.follow("elsewhere");
    node.metadataLog.lead();
    node.metadataLog.loseLease();

    node.runSideFlows();

    assertNotNull(firstGroup().descriptor(partition.id()));
  }

  private TableDescriptor subscribed(String id) {
    TableDescriptor table = node.table("abc");
    return table.withDerived(
        table.derived().withSubscriptions(List.of(new Subscription(id, "test", false, Map.of()))));
  }

  private void submitSubscription(String id) {
    node.controlPlane.submit(
        "abc", _ -> new TableChange(subscribed(id), new EmptyResponse()), new Answer());
    node.runSideFlows(0);
  }

  private PartitionDescriptor installAsNextLeader() {
    PartitionDescriptor next = subscribed("next").partitionDescriptor(0);
    firstGroup().submit(new GroupCommand.InstallPartition(next, _ -> {}));
    return next;
  }

  private ReplicationGroup firstGroup() {
    return node.groups.here(node.table("abc").partitions().getFirst().group());
  }

  private IndexStatus indexStatus() {
    TableDescriptor table = node.table("abc");
    return table.derived().propagatedIndexes().getFirst().status();
  }

  @Test
  void aRejectionNeedsTheLeadershipInWhichTheCatalogWasRead() {
    assertEquals(ErrorType.RESOURCE_IN_USE, reject(() -> {}));
    assertEquals(ErrorType.SERVICE_UNAVAILABLE, reject(node.metadataLog::loseLease));
    node.metadataLog.follow(null);
    assertEquals(ErrorType.SERVICE_UNAVAILABLE, reject(node.metadataLog::lead));
    assertEquals(ErrorType.RESOURCE_IN_USE, reject(() -> {}));
  }

  private ErrorType reject(Runnable afterRead) {
    Answer answer = new Answer();
    node.controlPlane.submit(
        "abc",
        _ -> {
          afterRead.run();
          throw new ApiException(new ApiError(ErrorType.RESOURCE_IN_USE, "it exists"));
        },
        answer);
    node.runSideFlows(0);
    return answer.error().type();
  }

  @Test
  void theCatalogVersionSurvivesAnUnknownOutcome() {
    node.create("abc");
    long version = node.catalog.version();
    node.metadataLog.hold();
    submitCreation("def");
    node.metadataLog.lose(false);
    assertEquals(version, node.catalog.version());
  }
}
