package dev.partita.engine.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.NodeId;
import dev.partita.engine.balance.NodeReport.Part;
import dev.partita.engine.balance.NodeReport.Remnant;
import dev.partita.engine.balance.NodeReport.Replica;
import dev.partita.storage.format.FieldWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeReportTest {
  private final SplittableRandom random = new SplittableRandom(Long.getLong("partita.seed", 0));

  private long number() {
    return random.nextLong() >>> random.nextInt(1, 64);
  }

  private double load() {
    return random.nextInt(1 << 30) / 8.0;
  }

  private Part part() {
    return new Part(
        random.nextInt(Integer.MAX_VALUE),
        number(),
        number(),
        load(),
        random.nextBoolean(),
        random.nextBoolean());
  }

  private Replica replica() {
    return new Replica(
        random.nextInt(1, 1_000_000),
        random.nextBoolean(),
        Stream.generate(() -> new NodeId("n" + number())).limit(random.nextInt(5)).toList(),
        random.nextBoolean(),
        number(),
        number(),
        load(),
        random.nextBoolean(),
        Stream.generate(this::part).limit(random.nextInt(20)).toList(),
        Stream.generate(() -> new Remnant(number(), number())).limit(random.nextInt(3)).toList());
  }

  @Test
  void reportsArriveAsSentAndDamageIsRejected() {
    for (int round = 0; round < 200; round++) {
      NodeReport report =
          new NodeReport(
              random.nextInt(1, 500),
              random.nextBoolean(),
              random.nextBoolean(),
              round % 3 == 0 ? OptionalLong.empty() : OptionalLong.of(round % 2 * (number() / 2)),
              number(),
              Stream.generate(this::replica).limit(random.nextInt(4)).toList());
      byte[] record = report.encode();
      assertEquals(report, NodeReport.decode(record));
      byte[] truncated = Arrays.copyOf(record, random.nextInt(record.length));
      assertThrows(RuntimeException.class, () -> NodeReport.decode(truncated));
      record[random.nextInt(record.length)] ^= (byte) (1 << random.nextInt(8));
      assertThrows(RuntimeException.class, () -> NodeReport.decode(record));
    }
  }

  @Test
  void aNodeThatDoesNotMeasureItsHeadroomHasNone() {
    byte[] released = new FieldWriter().integer(1, 4).integer(2, 0).toRecord();
    assertEquals(
        new NodeReport(4, false, false, OptionalLong.empty(), 0, List.of()),
        NodeReport.decode(released));
  }

  @Test
  void theLargestReportFitsItsBound() {
    long most = Long.MAX_VALUE;
    Part part = new Part(Integer.MAX_VALUE, most, most, Double.MAX_VALUE, true, true);
    List<NodeId> voters = Collections.nCopies(10, new NodeId("n".repeat(63)));
    List<Part> parts = Collections.nCopies(2 * NodeReport.LISTED, part);
    Replica replica =
        new Replica(
            Integer.MAX_VALUE,
            true,
            voters,
            true,
            most,
            most,
            Double.MAX_VALUE,
            true,
            parts,
            Collections.nCopies(2 * NodeReport.LISTED, new Remnant(most, most)));
    NodeReport report =
        new NodeReport(
            Integer.MAX_VALUE,
            true,
            true,
            OptionalLong.of(most - 1),
            most,
            Collections.nCopies(100, replica));
    assertTrue(report.encode().length <= NodeReport.bytesMax(100));
  }
}
