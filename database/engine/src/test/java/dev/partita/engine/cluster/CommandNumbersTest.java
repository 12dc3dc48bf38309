package dev.partita.engine.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommandNumbersTest {
  private static final NodeId ALICE = new NodeId("alice");
  private static final NodeId BOB = new NodeId("bob");

  private final CommandNumbers receiver = new CommandNumbers(RandomSource.SYSTEM);

  private static byte[] next(CommandNumbers sender) {
    MessageWriter out = new MessageWriter();
    sender.write(out);
    return out.toMessage();
  }

  private boolean isNew(NodeId from, byte[] message) {
    return MessageReader.read(message, in -> receiver.isNew(from, in));
  }

  @Test
  void aCommandIsNewOnceWhateverOvertakesIt() {
    CommandNumbers sender = new CommandNumbers(RandomSource.SYSTEM);
    List<byte[]> messages = new ArrayList<>();
    for (int count = 0; count < 3 * CommandNumbers.WINDOW; count++) {
      messages.add(next(sender));
    }
    Random random = new Random(1);
    for (int start = 0; start < messages.size(); start += 1_000) {
      List<byte[]> some =
          new ArrayList<>(messages.subList(start, Math.min(start + 1_000, messages.size())));
      Collections.shuffle(some, random);
      some.forEach(message -> assertTrue(isNew(ALICE, message)));
      some.forEach(message -> assertFalse(isNew(ALICE, message)));
    }
    assertFalse(isNew(ALICE, messages.getFirst()), "long ago");
    assertTrue(isNew(BOB, messages.getFirst()), "of another node");
  }

  @Test
  void aNodeThatStartsAgainIsHeardAndItsLateCommandsAreKnown() {
    CommandNumbers before = new CommandNumbers(RandomSource.SYSTEM);
    byte[] late = next(before);
    byte[] first = next(before);
    assertTrue(isNew(ALICE, first));
    assertTrue(isNew(ALICE, next(new CommandNumbers(RandomSource.SYSTEM))));
    assertFalse(isNew(ALICE, first));
    assertTrue(isNew(ALICE, late));
  }
}
