package dev.partita.engine.simulation;

/** How often what went wrong. */
final class FaultCounts {
  int refused;
  int leadersLost;

  /** Of these, after which another replica led. */
  int leadersMoved;

  /** Entries that were in flight when their leader fell. */
  int fallenInFlight;

  /** Replicas that went to other nodes. */
  int replicasMoved;

  /** Entries that were evaluated on top of another in flight, and those that failed with it. */
  int overlapped;

  int failedWithPrevious;
  int unknown;
  int duplicated;
  int crashes;
  final MoveCounts moves = new MoveCounts();

  /** Adds another run's. */
  void add(FaultCounts other) {
    refused += other.refused;
    leadersLost += other.leadersLost;
    leadersMoved += other.leadersMoved;
    fallenInFlight += other.fallenInFlight;
    replicasMoved += other.replicasMoved;
    overlapped += other.overlapped;
    failedWithPrevious += other.failedWithPrevious;
    unknown += other.unknown;
    duplicated += other.duplicated;
    crashes += other.crashes;
    moves.add(other.moves);
  }

  @Override
  public String toString() {
    return """
    %d crashes, %d refused, %d leaders lost, %d moved, %d entries fallen with them, \
    %d replicas moved, %d overlapped, %d failed with the previous, %d unknown, \
    %d duplicated, %s\
    """
        .formatted(
            crashes,
            refused,
            leadersLost,
            leadersMoved,
            fallenInFlight,
            replicasMoved,
            overlapped,
            failedWithPrevious,
            unknown,
            duplicated,
            moves);
  }
}
