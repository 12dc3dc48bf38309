package dev.partita.engine.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.partita.engine.cluster.ReadFormat.Read;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.GroupCommand.WriteItem;
import dev.partita.engine.group.Images;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PagePart;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.TransactionCommand.TransactWrite;
import dev.partita.engine.group.TransactionId;
import dev.partita.engine.group.TransactionItem;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.Item;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesTest {
  private static final int ROUNDS = 5_000;
  private static final Images ALL_IMAGES = new Images(true, true, true);

  /** A wrong message of a few hundred bytes must not take much more than a right one. */
  private static final long BYTES_MAX = 1 << 20;

  private static byte[] encode(GroupCommand command) {
    MessageWriter out = new MessageWriter();
    CommandFormat.write(out, command);
    return out.toMessage();
  }

  private static GroupCommand command(byte[] message) {
    return MessageReader.read(message, in -> CommandFormat.read(in, _ -> {}));
  }

  private static byte[] encode(GroupCommand command, Outcome outcome) {
    MessageWriter out = new MessageWriter();
    OutcomeFormat.write(out, command, outcome);
    return out.toMessage();
  }

  private static Outcome outcome(byte[] message) {
    return MessageReader.read(message, OutcomeFormat::read);
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(MessagesTest::kinds)
        : Stream.of(type);
  }

  @Test
  void everyCommandIsTheSameOnAnotherNode() {
    Generated generated = new Generated(1);
    Set<Class<?>> seen = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      GroupCommand command = generated.command();
      seen.add(command.getClass());
      assertEquals(Described.of(command), Described.of(command(encode(command))));
    }
    assertEquals(new HashSet<>(kinds(GroupCommand.class).toList()), seen);
  }

  @Test
  void everyOutcomeIsTheSameOnAnotherNode() {
    Generated generated = new Generated(2);
    Set<Class<?>> seen = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      Outcome outcome = generated.outcome();
      seen.add(outcome.getClass());
      byte[] message = encode(askingForAll(outcome), outcome);
      assertEquals(Described.of(outcome), Described.of(outcome(message)));
    }
    assertEquals(new HashSet<>(kinds(Outcome.class).toList()), seen);
  }

  private static byte[] encode(Consumer<MessageWriter> content) {
    MessageWriter out = new MessageWriter();
    content.accept(out);
    return out.toMessage();
  }

  private static Object found(byte[] message, Function<MessageReader, ?> reader) {
    return MessageReader.read(message, in -> FoundFormat.read(in, reader, _ -> {}));
  }

  private static void assertFound(
      Object expected, Consumer<MessageWriter> writer, Function<MessageReader, ?> reader) {
    Object answer = found(encode(writer), reader);
    assertEquals(Described.of(new FoundFormat.Answer.Found<>(expected)), Described.of(answer));
  }

  @Test
  @Tag("slow")
  void everyReadAndWhatItFindsIsTheSameOnAnotherNode() {
    Generated generated = new Generated(8);
    for (int round = 0; round < ROUNDS; round++) {
      Read read = generated.read();
      byte[] message = encode(out -> ReadFormat.write(out, read));
      assertEquals(Described.of(read), Described.of(MessageReader.read(message, ReadFormat::read)));
      var items = generated.items();
      assertFound(items, out -> FoundFormat.items(out, items), FoundFormat::items);
      var observed = generated.observed();
      assertFound(
          observed, out -> FoundFormat.observed(out, observed, true), FoundFormat::observed);
      var page = generated.page();
      assertFound(page, out -> FoundFormat.page(out, page), FoundFormat::page);
      var figures = generated.figures();
      assertFound(figures, out -> FoundFormat.figures(out, figures), FoundFormat::figures);
      var changes = generated.changes();
      assertFound(changes, out -> FoundFormat.changes(out, changes), FoundFormat::changes);
      var expiring = generated.expiring();
      assertFound(expiring, out -> FoundFormat.expiring(out, expiring), FoundFormat::expiring);
      var keys = generated.keys();
      assertFound(keys, out -> FoundFormat.keys(out, keys), FoundFormat::keys);
      var versions = generated.merges.versions();
      assertFound(versions, out -> FoundFormat.versions(out, versions), FoundFormat::versions);
    }
  }

  @Test
  void onlyItemsThatWereAskedForCrossTheNetwork() {
    Item item = Item.of(Map.of("p", new StringValue("x".repeat(100_000))));
    StoredItem stored = new StoredItem(item, item.size());
    Outcome.Applied applied = new Outcome.Applied(stored, stored);
    for (boolean before : new boolean[] {false, true}) {
      WriteItem write =
          new WriteItem(
              new PartitionId(1),
              1,
              1,
              new byte[0],
              new ItemWrite.Delete(null),
              new Images(before, false, false),
              1,
              _ -> {});
      byte[] message = encode(write, applied);
      assertTrue(message.length < (before ? 100_100 : 100), () -> "bytes: " + message.length);
      Outcome.Applied received = (Outcome.Applied) outcome(message);
      assertEquals(stored.size(), StoredItem.sizeOf(received.before()));
      assertEquals(stored.size(), StoredItem.sizeOf(received.after()));
      assertThrows(IllegalStateException.class, () -> StoredItem.itemOf(received.after()));
      if (before) {
        assertEquals(item, StoredItem.itemOf(received.before()));
      }
      Outcome.Applied none =
          (Outcome.Applied) outcome(encode(write, new Outcome.Applied(null, null)));
      assertNull(none.before());
    }
  }

  @Test
  void damagedBytesAreNoMessage() {
    Generated generated = new Generated(3);
    Random random = new Random(4);
    for (int round = 0; round < ROUNDS; round++) {
      byte[] message = encode(generated.command());
      byte[] damaged = Arrays.copyOf(message, random.nextInt(message.length) + 1);
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 + random.nextInt(255));
      assertThrows(MalformedMessageException.class, () -> command(damaged));
    }
    assertThrows(MalformedMessageException.class, () -> command(new byte[0]));
  }

  /** As another version or a defect might send them: the checksum fits. */
  @Test
  void wrongBytesAreRefusedOrMeanSomethingElse() {
    Generated generated = new Generated(5);
    Random random = new Random(6);
    for (int round = 0; round < ROUNDS; round++) {
      refuse(random, encode(generated.command()), MessagesTest::command);
      Read read = generated.read();
      refuse(
          random,
          encode(out -> ReadFormat.write(out, read)),
          message -> MessageReader.read(message, ReadFormat::read));
      PagePart page = generated.page();
      refuse(
          random,
          encode(out -> FoundFormat.page(out, page)),
          message -> found(message, FoundFormat::page));
      var figures = generated.figures();
      refuse(
          random,
          encode(out -> FoundFormat.figures(out, figures)),
          message -> found(message, FoundFormat::figures));
      var changes = generated.changes();
      refuse(
          random,
          encode(out -> FoundFormat.changes(out, changes)),
          message -> found(message, FoundFormat::changes));
      var keys = generated.keys();
      refuse(
          random,
          encode(out -> FoundFormat.keys(out, keys)),
          message -> found(message, FoundFormat::keys));
      var versions = generated.merges.versions();
      refuse(
          random,
          encode(out -> FoundFormat.versions(out, versions)),
          message -> found(message, FoundFormat::versions));
      Outcome outcome = generated.outcome();
      refuse(random, encode(askingForAll(outcome), outcome), MessagesTest::outcome);
    }
  }

  private static void refuse(Random random, byte[] message, Function<byte[], ?> reader) {
    byte[] wrong =
        random.nextInt(4) == 0
            ? Arrays.copyOf(message, MessageWriter.HEAD_BYTES + random.nextInt(message.length))
            : message;
    for (int count = random.nextInt(4); count >= 0 && wrong.length > MessageWriter.HEAD_BYTES; ) {
      int place =
          MessageWriter.HEAD_BYTES + random.nextInt(wrong.length - MessageWriter.HEAD_BYTES);
      wrong[place] = (byte) random.nextInt(256);
      count--;
    }
    ByteBuffer.wrap(wrong).putInt(1, MessageWriter.checksum(wrong));
    read(wrong, reader); // Loads classes.
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    read(wrong, reader);
    long taken = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(taken < BYTES_MAX, () -> wrong.length + " bytes took " + taken);
  }

  private static void read(byte[] message, Function<byte[], ?> reader) {
    try {
      var _ = reader.apply(message);
    } catch (MalformedMessageException refused) {
      // As it must be.
    }
  }

  /** A command of any outcome, which asks for all that there is. */
  private static GroupCommand askingForAll(Outcome outcome) {
    if (!(outcome instanceof Outcome.OfTransaction || outcome instanceof Outcome.ItemsApplied)) {
      return new WriteItem(
          new PartitionId(1), 1, 1, new byte[0], new ItemWrite.Expire(1), ALL_IMAGES, 1, _ -> {});
    }
    TransactionItem item =
        new TransactionItem(
            new PartitionId(1), 1, 1, new byte[0], new ItemWrite.Expire(1), ALL_IMAGES);
    return new TransactWrite(new TransactionId(1, 1), List.of(item, item, item), null, 1, _ -> {});
  }
}
