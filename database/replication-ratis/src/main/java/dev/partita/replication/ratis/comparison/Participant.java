package dev.partita.replication.ratis.comparison;

import java.io.IOException;

/** A member of a group. Learners are compared too, but only voters count towards a majority. */
public record Participant(String node, int incarnation, String host, int port, boolean votes) {

  /** Carries requests to the {@link ComparisonService} of one replica. */
  public interface Connection extends AutoCloseable {
    /** Waits a limited time for the response. */
    byte[] ask(byte[] request) throws IOException;

    @Override
    void close();
  }

  /** Opens connections to the replicas of one group. */
  public interface Connector {
    /** Does not block; a failure surfaces with the first request. */
    Connection connect(Participant participant);
  }
}
