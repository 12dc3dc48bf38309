package dev.partita.replication.ratis.comparison;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The client of one replica's {@link ComparisonService}. Not thread-safe. */
final class RemoteReplica implements AutoCloseable {
  private final Participant participant;
  private final Participant.Connection connection;

  /** Of the store that the first {@link #status} found. Later requests are for that store only. */
  private @Nullable Long session;

  private long disputesAtStart;
  private boolean isCopy;
  private @Nullable Checkpoint checkpoint;

  /**
   * The state of a scan.
   *
   * @param digest null until it has finished
   */
  record Progress(boolean isStarted, @Nullable RangeDigest digest) {}

  RemoteReplica(Participant participant, Participant.Connector connector) {
    this.participant = participant;
    this.connection = connector.connect(participant);
  }

  String node() {
    return participant.node();
  }

  /** Returns the members if the replica leads; otherwise none. */
  List<Participant> status() throws IOException {
    FieldReader response = ask(Protocol.STATUS, new FieldWriter());
    if (session == null) {
      disputesAtStart = response.integer(Protocol.DISPUTES, 0);
      if (response.has(Protocol.CHECKPOINT)) {
        checkpoint = Checkpoint.decode(response.text(Protocol.CHECKPOINT));
      }
    }
    isCopy = response.integer(Protocol.IS_COPY, 0) != 0;
    session = response.integer(Protocol.SESSION, 0);
    return response.nested(Protocol.MEMBER).stream().map(Protocol::decode).toList();
  }

  /** As of the last {@link #status}. */
  boolean isCopy() {
    return isCopy;
  }

  /** As of the first {@link #status}. */
  @Nullable Checkpoint checkpoint() {
    return checkpoint;
  }

  void save(Checkpoint reached) throws IOException {
    ask(Protocol.SAVE, new FieldWriter().text(Protocol.CHECKPOINT, reached.encode()));
  }

  boolean mark(long marker) throws IOException {
    return ask(Protocol.MARK, marker(marker)).integer(Protocol.IS_REACHED, 0) != 0;
  }

  void announce(long marker, RangeDigest.Range range) throws IOException {
    ask(
        Protocol.ANNOUNCE,
        marker(marker)
            .text(Protocol.FAMILY, range.family().name())
            .bytes(Protocol.KEY, range.start())
            .integer(Protocol.BYTES, range.bytesMax()));
  }

  Progress collect(long marker) throws IOException {
    FieldReader response = ask(Protocol.COLLECT, marker(marker));
    return new Progress(
        response.integer(Protocol.IS_REACHED, 0) != 0,
        response.has(Protocol.DIGEST)
            ? new RangeDigest(
                response.text(Protocol.DIGEST),
                response.has(Protocol.KEY) ? response.bytes(Protocol.KEY) : null,
                response.integer(Protocol.BYTES, 0),
                response.integer(Protocol.IS_RELIABLE, 0) != 0)
            : null);
  }

  RunningChecksum.Window entries(long first, long last) throws IOException {
    FieldReader response =
        ask(
            Protocol.ENTRIES,
            new FieldWriter().integer(Protocol.FIRST, first).integer(Protocol.LAST, last));
    return new RunningChecksum.Window(
        response.integer(Protocol.FIRST, 0),
        response.integer(Protocol.LAST, 0),
        response.integer(Protocol.CHECKSUM, 0));
  }

  void confirm() throws IOException {
    ask(Protocol.CONFIRM, new FieldWriter().integer(Protocol.DISPUTES, disputesAtStart));
  }

  void setAside(String reason, Collection<String> majority) throws IOException {
    FieldWriter request = new FieldWriter().text(Protocol.REASON, reason);
    majority.forEach(node -> request.text(Protocol.MAJORITY, node));
    ask(Protocol.SET_ASIDE, request);
  }

  void dispute(String reason, boolean hasNoMajority) throws IOException {
    ask(
        Protocol.DISPUTE,
        new FieldWriter()
            .text(Protocol.REASON, reason)
            .integer(Protocol.HAS_NO_MAJORITY, hasNoMajority ? 1 : 0));
  }

  void complete() throws IOException {
    ask(Protocol.COMPLETE, new FieldWriter());
  }

  private static FieldWriter marker(long marker) {
    return new FieldWriter().integer(Protocol.MARKER, marker);
  }

  private FieldReader ask(int kind, FieldWriter request) throws IOException {
    if (session != null) {
      request.integer(Protocol.SESSION, session);
    }
    return FieldReader.ofRecord(connection.ask(request.integer(Protocol.KIND, kind).toRecord()));
  }

  @Override
  public void close() {
    connection.close();
  }
}
