package dev.partita.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FramedRequestsTest {
  private final ReplyReader reader =
      new FramedRequests(
              new FramedProtocol() {
                @Override
                public Operation operation() {
                  return Operation.PUT;
                }

                @Override
                public byte[] request() {
                  throw new AssertionError();
                }

                @Override
                public String error(byte[] reply) {
                  return HexFormat.of().formatHex(reply);
                }
              })
          .reader();

  @Test
  void repliesAreFoundHoweverTheyAreDivided() throws Exception {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      byte[] body = new byte[1 + random.nextInt(40)];
      random.nextBytes(body);
      ByteBuf reply = Unpooled.buffer().writeIntLE(4 + body.length).writeBytes(body);
      String expected = ByteBufUtil.hexDump(reply);
      while (reply.isReadable()) {
        boolean isComplete =
            reader.read(reply.readSlice(1 + random.nextInt(reply.readableBytes())));
        assertEquals(!reply.isReadable(), isComplete);
      }
      assertEquals(expected, reader.error());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 4, Integer.MAX_VALUE})
  void anImpossibleLengthIsRejected(int length) {
    assertThrows(
        MalformedResponseException.class, () -> reader.read(Unpooled.buffer().writeIntLE(length)));
  }
}
