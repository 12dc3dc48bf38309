package dev.partita.engine.testcontrol;

import dev.partita.base.Clock;
import dev.partita.base.Scheduler;
import dev.partita.engine.controlplane.TransitionDelay;
import dev.partita.engine.group.Groups;
import dev.partita.engine.move.MovePhase;
import dev.partita.engine.stream.StreamFaults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All test controls of a node, and how its tables behave as on AWS where none is set. Thread-safe.
 */
public final class TestControls implements AutoCloseable {
  private final AwsHabits firstHabits;
  private final AwsChance chance;
  private final IndexDelays indexDelays;
  private final PastStates pastStates;
  private final RequestFailures requestFailures;
  private final WriteCap writeCap;
  private final PausedTransactions heldTransactions = new PausedTransactions();
  private final EnforcedTables enforcedTables = new EnforcedTables();

  private volatile Groups groups = new Groups(List.of());
  private volatile @Nullable LinkFaults links;
  private volatile @Nullable MovePhase heldPhase;

  /**
   * Controls of which none is set.
   *
   * @param habits those that tables have from the beginning; null for none
   */
  public TestControls(Clock clock, Scheduler scheduler, @Nullable AwsHabits habits) {
    this.firstHabits = habits == null ? AwsHabits.NONE : habits;
    this.chance = new AwsChance(clock, firstHabits);
    this.indexDelays = new IndexDelays(chance);
    this.pastStates = new PastStates(chance, clock, scheduler);
    this.requestFailures = new RequestFailures(chance);
    this.writeCap = new WriteCap(clock, scheduler);
  }

  /** Starts the controls that need the data groups of the node. Called once. */
  public void start(Groups dataGroups) {
    groups = dataGroups;
    pastStates.followHabits(groups);
  }

  /** How tables behave as on AWS. */
  public AwsHabits habits() {
    return chance.habits();
  }

  /** Whether tables behave otherwise than at the start. */
  public boolean hasChangedHabits() {
    return !chance.habits().equals(firstHabits);
  }

  /** Lets tables behave as on AWS, or no longer. */
  public void become(AwsHabits habits) {
    chance.become(habits);
    pastStates.followHabits(groups);
  }

  /** How long tables and indexes stay CREATING, UPDATING and DELETING. */
  public TransitionDelay transitions() {
    return chance::transition;
  }

  /** Which streams return empty pages and throttle listings. */
  public StreamFaults streamFaults() {
    return chance;
  }

  /** How far global indexes lag. */
  public IndexDelays indexDelays() {
    return indexDelays;
  }

  /** How stale eventually consistent reads are. */
  public PastStates pastStates() {
    return pastStates;
  }

  /** Which requests fail. */
  public RequestFailures requestFailures() {
    return requestFailures;
  }

  /** Which transactions are paused. */
  public PausedTransactions heldTransactions() {
    return heldTransactions;
  }

  /** Whose throughput limits are enforced. */
  public EnforcedTables enforcedTables() {
    return enforcedTables;
  }

  /** How many commands per second the leaders on this node may log. */
  public WriteCap writeCap() {
    return writeCap;
  }

  /** The phase at whose beginning moves wait; null if they do not. */
  public @Nullable MovePhase heldPhase() {
    return heldPhase;
  }

  /** Sets {@link #heldPhase}. */
  public void holdMoves(@Nullable MovePhase phase) {
    heldPhase = phase;
  }

  /** Adds the controls of the links to other regions. */
  public void useLinks(LinkFaults faults) {
    links = faults;
  }

  /** Which links are paused, delayed or cut; null if there are no other regions. */
  public @Nullable LinkFaults links() {
    return links;
  }

  /** Resets all controls; what was held continues. Tables behave as at the start. */
  public void reset() {
    become(firstHabits);
    indexDelays.reset();
    pastStates.off();
    requestFailures.reset();
    heldTransactions.releaseAll();
    enforcedTables.reset();
    writeCap.set(0);
    heldPhase = null;
    LinkFaults faults = links;
    if (faults != null) {
      faults.reset();
    }
  }

  /** As {@link #reset}: nothing waits for a server that stops, and no snapshot is held. */
  @Override
  public void close() {
    reset();
    pastStates.close();
  }
}
