package dev.partita.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An endless load of a {@link FramedProtocol}, for all connections of one event loop. */
record FramedRequests(FramedProtocol protocol) implements RequestSource, RequestEncoder {
  private static final int REPLY_BYTES_MAX = 1 << 20;

  @Override
  public boolean next(PlannedRequest slot) {
    slot.operation = protocol.operation();
    return true;
  }

  @Override
  public boolean isExhausted() {
    return false;
  }

  @Override
  public void answered(PlannedRequest request, @Nullable String error) {
    // The requests do not depend on earlier replies.
  }

  @Override
  public ByteBuf encode(PlannedRequest request) {
    byte[] message = protocol.request();
    return ByteBufAllocator.DEFAULT.directBuffer(message.length).writeBytes(message);
  }

  @Override
  public void close() {
    // Every buffer belongs to the write that sends it.
  }

  ReplyReader reader() {
    return new Replies(protocol);
  }

  private static final class Replies implements ReplyReader {
    private final FramedProtocol protocol;
    private byte[] reply = new byte[0];
    private int received;

    Replies(FramedProtocol protocol) {
      this.protocol = protocol;
    }

    @Override
    public boolean read(ByteBuf in) throws MalformedResponseException {
      if (received == reply.length) {
        reply = new byte[Integer.BYTES];
        received = 0;
      }
      while (in.isReadable()) {
        int count = Math.min(in.readableBytes(), reply.length - received);
        in.readBytes(reply, received, count);
        received += count;
        if (received == Integer.BYTES) {
          int length = ByteBuffer.wrap(reply).order(ByteOrder.LITTLE_ENDIAN).getInt();
          if (length <= Integer.BYTES || length > REPLY_BYTES_MAX) {
            throw new MalformedResponseException("a reply of " + length + " bytes");
          }
          reply = Arrays.copyOf(reply, length);
        } else if (received == reply.length) {
          return true;
        }
      }
      return false;
    }

    @Override
    public @Nullable String error() {
      return protocol.error(reply);
    }

    @Override
    public boolean keepAlive() {
      return true;
    }
  }
}
