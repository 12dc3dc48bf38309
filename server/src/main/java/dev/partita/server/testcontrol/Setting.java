package dev.partita.server.testcontrol;

import dev.partita.base.NodeId;
import dev.partita.engine.move.MovePhase;
import dev.partita.engine.testcontrol.RequestFailures.Failure;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * What a test control sets, in a form that all nodes understand alike. To set the same twice
 * changes nothing more.
 */
public sealed interface Setting {
  /** The service's clock is ahead of the real one; behind it if negative. */
  record Clock(long aheadMillis) implements Setting {}

  /** The indexes of a table lag; as {@code IndexDelays.delay} takes it. */
  record IndexDelay(String tableName, long millis) implements Setting {}

  /**
   * Eventually consistent reads lag.
   *
   * @param millis 0 for none, {@code PropagationDelay.HELD} for the state of now
   */
  record StaleReads(long millis) implements Setting {}

  /**
   * Tables behave as on AWS.
   *
   * @param text as {@code AwsHabits.parse} reads it
   */
  record Habits(String text) implements Setting {}

  /**
   * Requests fail.
   *
   * @param operation null for any
   * @param count 0 for none
   * @param countedBy the node that knows how many are left; null outside a cluster
   */
  record Failures(
      String tableName,
      @Nullable String operation,
      Failure failure,
      int count,
      @Nullable NodeId countedBy)
      implements Setting {}

  /** Transactions that touch a table are held, or no longer. */
  record HeldTransactions(int tableId, boolean areHeld) implements Setting {}

  /**
   * The throughput limits of a table are enforced, or only observed.
   *
   * @param isEnforced null for what the node was started with
   */
  record Capacity(String tableName, @Nullable Boolean isEnforced) implements Setting {}

  /** One direction of a link between regions has a fault; as {@code LinkFaults.set} takes it. */
  record Link(String from, String to, long millis) implements Setting {}

  /** Each node logs at most so many commands per second as a leader; 0 for any number. */
  record WriteCap(int perSecond) implements Setting {}

  /** Moves wait at the beginning of a phase; null for none. */
  record HeldMoves(@Nullable MovePhase phase) implements Setting {}

  /** Nothing is set any more. */
  record Reset() implements Setting {}

  /** Numbers of the fields in messages. */
  final class Field {
    private static final int TYPE = 1;
    private static final int NAME = 2;
    private static final int NUMBER = 3;
    private static final int OPERATION = 4;
    private static final int FAILURE = 5;
    private static final int NODE = 6;
    private static final int TO = 7;

    private Field() {}
  }

  /** Writes it for another node. */
  default FieldWriter toFields() {
    FieldWriter out = new FieldWriter();
    return switch (this) {
      case Clock(long ahead) -> out.integer(Field.TYPE, 1).integer(Field.NUMBER, ahead);
      case IndexDelay(String table, long millis) ->
          out.integer(Field.TYPE, 2).text(Field.NAME, table).integer(Field.NUMBER, millis);
      case StaleReads(long millis) -> out.integer(Field.TYPE, 3).integer(Field.NUMBER, millis);
      case Habits(String text) -> out.integer(Field.TYPE, 4).text(Field.NAME, text);
      case Failures failures -> {
        out.integer(Field.TYPE, 5)
            .text(Field.NAME, failures.tableName)
            .integer(Field.NUMBER, failures.count)
            .text(Field.FAILURE, failures.failure.name());
        if (failures.operation != null) {
          out.text(Field.OPERATION, failures.operation);
        }
        yield failures.countedBy == null ? out : out.text(Field.NODE, failures.countedBy.text());
      }
      case HeldTransactions(int table, boolean areHeld) ->
          out.integer(Field.TYPE, areHeld ? 6 : 7).integer(Field.NUMBER, table);
      case Reset() -> out.integer(Field.TYPE, 8);
      case Capacity(String table, Boolean isEnforced) ->
          out.integer(Field.TYPE, 9)
              .text(Field.NAME, table)
              .integer(Field.NUMBER, isEnforced == null ? 0 : isEnforced ? 1 : 2);
      case Link(String from, String to, long millis) ->
          out.integer(Field.TYPE, 10)
              .text(Field.NAME, from)
              .integer(Field.NUMBER, millis)
              .text(Field.TO, to);
      case WriteCap(int perSecond) -> out.integer(Field.TYPE, 11).integer(Field.NUMBER, perSecond);
      case HeldMoves(MovePhase phase) ->
          out.integer(Field.TYPE, 12).text(Field.NAME, phase == null ? "" : phase.name());
    };
  }

  /**
   * Reads what {@link #toFields} has written.
   *
   * @throws IllegalArgumentException if it is of an unknown type
   */
  static Setting of(FieldReader in) {
    long number = in.integer(Field.NUMBER, 0);
    String name = in.text(Field.NAME);
    int type = (int) in.integer(Field.TYPE, 0);
    return switch (type) {
      case 1 -> new Clock(number);
      case 2 -> new IndexDelay(name, number);
      case 3 -> new StaleReads(number);
      case 4 -> new Habits(name);
      case 5 ->
          new Failures(
              name,
              in.has(Field.OPERATION) ? in.text(Field.OPERATION) : null,
              Failure.valueOf(in.text(Field.FAILURE)),
              (int) number,
              in.has(Field.NODE) ? new NodeId(in.text(Field.NODE)) : null);
      case 6, 7 -> new HeldTransactions((int) number, type == 6);
      case 8 -> new Reset();
      case 9 -> new Capacity(name, number == 0 ? null : number == 1);
      case 10 -> new Link(name, in.text(Field.TO), number);
      case 11 -> new WriteCap((int) number);
      case 12 -> new HeldMoves(name.isEmpty() ? null : MovePhase.valueOf(name));
      default -> throw new IllegalArgumentException("no test control has the type " + type);
    };
  }
}
