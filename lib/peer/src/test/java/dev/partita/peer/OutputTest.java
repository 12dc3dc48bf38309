package dev.partita.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** In which order messages leave, over a socket that takes as much as the test says. */
class OutputTest {
  private static final int LONG_BYTES = 1 << 20;
  private static final int SHORT_BYTES = 300;

  /** Takes what it is given only when the test reads. */
  private static final class SlowChannel extends EmbeddedChannel {
    private boolean takes;

    @Override
    protected void doWrite(ChannelOutboundBuffer in) throws Exception {
      if (takes) {
        super.doWrite(in);
      }
    }

    /** Takes all that was given until now, and returns its frames as type and length. */
    List<String> take() {
      takes = true;
      unsafe().outboundBuffer().addFlush();
      flush();
      takes = false;
      List<String> frames = new ArrayList<>();
      ByteBuf buffer = readOutbound();
      while (buffer != null) {
        while (buffer.isReadable()) {
          int length = buffer.readInt();
          frames.add(buffer.getByte(buffer.readerIndex()) + " " + length);
          buffer.skipBytes(length);
        }
        buffer.release();
        buffer = readOutbound();
      }
      return frames;
    }
  }

  private final SlowChannel channel = new SlowChannel();
  private final Output output = new Output(channel);
  private final List<Long> written = new ArrayList<>();

  OutputTest() {
    channel.config().setWriteBufferWaterMark(Sockets.WATER_MARK);
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private OutgoingMessage add(long number, int length) {
    OutgoingMessage message =
        new OutgoingMessage(
            number, Frames.answer(number, length), new byte[length], () -> written.add(number));
    output.add(message);
    output.write();
    return message;
  }

  @Test
  void aShortMessageOvertakesALongOne() {
    add(1, LONG_BYTES);
    List<String> before = channel.take();
    assertTrue(before.size() <= 5, "a socket that takes nothing was given " + before);
    add(2, SHORT_BYTES);
    output.write();
    List<String> next = channel.take();
    assertTrue(next.contains("7 " + (SHORT_BYTES + 13)), "the short one is not among " + next);
    assertEquals(List.of(2L), written);
    for (int i = 0; i < 20; i++) {
      output.write();
      channel.take();
    }
    assertEquals(List.of(2L, 1L), written);
    assertTrue(output.isEmpty());
  }

  @Test
  void aLongMessageIsNotHeldUpByManyShortOnes() {
    int count = 2 * LONG_BYTES / SHORT_BYTES;
    for (int number = 2; number < count; number++) {
      output.add(
          new OutgoingMessage(
              number, Frames.answer(number, SHORT_BYTES), new byte[SHORT_BYTES], () -> {}));
    }
    add(1, LONG_BYTES);
    while (written.isEmpty()) {
      assertFalse(output.isEmpty(), "the long one waited for all others");
      channel.take();
      output.write();
    }
    assertFalse(output.isEmpty(), "the long one came last");
  }

  @Test
  void whatIsDroppedInTimeNeverLeaves() {
    add(1, LONG_BYTES);
    OutgoingMessage dropped = add(2, SHORT_BYTES);
    assertFalse(dropped.isBegun());
    dropped.drop();
    for (int i = 0; i < 20; i++) {
      assertFalse(channel.take().contains("7 " + (SHORT_BYTES + 13)));
      output.write();
    }
    assertEquals(List.of(1L), written);
  }
}
