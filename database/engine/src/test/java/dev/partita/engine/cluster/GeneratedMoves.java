package dev.partita.engine.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.group.CopiedRecord;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Handover;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.RecordKind;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Random steps of moves and their replies. */
record GeneratedMoves(
    Random random, Supplier<byte[]> bytes, Supplier<PartitionDescriptor> descriptors) {
  GroupCommand command() {
    MoveStep step =
        switch (random.nextInt(9)) {
          case 0 -> new MoveStep.Receive(partition(), KeyRange.of(bytes.get(), bytes.get()));
          case 1 -> export();
          case 2 -> new MoveStep.Import(partition(), chunk());
          case 3 -> new MoveStep.Seal(partition(), partition(), received());
          case 4 -> new MoveStep.Activate(partition(), handover());
          case 5 -> new MoveStep.Clear(partition());
          case 6 -> new MoveStep.Offer(export());
          case 7 -> new MoveStep.Forward(export(), new ReplicationGroupId(1 + random.nextInt(999)));
          default -> new MoveStep.Abandon(partition(), partition());
        };
    return new GroupCommand.Move(count(), step, _ -> {});
  }

  Outcome outcome() {
    return new Outcome.OfMove(
        switch (random.nextInt(7)) {
          case 0 -> received();
          case 1 -> chunk();
          case 2 -> new MoveReply.Sealed(handover());
          case 3 -> new MoveReply.SessionLost();
          case 4 ->
              new MoveReply.Offered(
                  number(),
                  number(),
                  count(),
                  random.nextBoolean(),
                  chunk().remaining(),
                  count(),
                  number(),
                  number());
          case 5 ->
              new MoveReply.Undelivered(
                  random.nextBoolean() ? outcome() : new Outcome.Unavailable("reason " + count()));
          default -> new MoveReply.Rejected("reason " + count());
        });
  }

  private MoveStep.Export export() {
    return new MoveStep.Export(
        partition(), partition(), number(), number(), count(), random.nextBoolean());
  }

  private MoveReply.Received received() {
    return new MoveReply.Received(number(), number(), number());
  }

  private MoveReply.Chunk chunk() {
    List<CopiedRecord> records =
        Stream.generate(() ->
                new CopiedRecord(
                    RecordKind.of(1 + random.nextInt(5)),
                    bytes.get(),
                    random.nextBoolean() ? bytes.get() : null))
            .limit(random.nextInt(4))
            .toList();
    return new MoveReply.Chunk(
        number(),
        number(),
        records,
        random.nextBoolean(),
        List.of(MoveReply.Remaining.values()).get(random.nextInt(3)),
        count(),
        number(),
        number());
  }

  private Handover handover() {
    byte[] mark = new FieldWriter().integer(1, number()).integer(2, number()).toRecord();
    byte[] record =
        new FieldWriter()
            .bytes(1, descriptors.get().encode())
            .integer(2, number())
            .bytes(3, new PartitionCounters(number(), number(), number()).encode())
            .bytes(4, ChangeLogState.EMPTY.openShard(1, null, number(), number()).encode())
            .integer(6, number())
            .integer(7, number())
            .integer(8, number())
            .integer(9, number())
            .integer(10, number())
            .nested(5, new FieldWriter().integer(1, number()).bytes(2, mark))
            .toRecord();
    Handover handover = Handover.decode(record);
    assertArrayEquals(record, handover.encode());
    return handover;
  }

  private PartitionId partition() {
    return new PartitionId(number());
  }

  private long number() {
    return random.nextLong(Long.MAX_VALUE) >>> random.nextInt(63);
  }

  private int count() {
    return random.nextInt(1 << 20);
  }
}
