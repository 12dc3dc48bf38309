package dev.partita.dax.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.FastThreadLocal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A buffer is reused only when nobody else refers to it. */
class ReusingAllocatorTest {
  private final ReusingAllocator allocator = new ReusingAllocator(64);

  @AfterEach
  void releaseTheBufferOfThisThread() {
    FastThreadLocal.removeAll();
  }

  @Test
  void aReleasedBufferReturnsEmpty() {
    ByteBuf first = allocator.directBuffer(8).writeInt(1);
    first.release();
    ByteBuf second = allocator.directBuffer(64);
    assertSame(first, second);
    assertEquals(0, second.writerIndex());
    second.release();
  }

  @Test
  void aBufferInUseIsLeftToItsUser() {
    ByteBuf first = allocator.directBuffer(8).writeInt(1);
    ByteBuf slice = first.retainedSlice();
    first.release();
    ByteBuf second = allocator.directBuffer(8).writeInt(2);
    assertNotSame(first, second);
    assertEquals(1, slice.readInt());
    assertTrue(slice.release());
    second.release();
  }

  @Test
  void largeAndLimitedBuffersHaveTheSizeAskedFor() {
    allocator.directBuffer(8).writeZero(1000).release();
    ByteBuf small = allocator.directBuffer(8);
    ByteBuf large = allocator.directBuffer(65);
    ByteBuf limited = allocator.directBuffer(8, 16);
    assertEquals(64, small.capacity());
    assertEquals(65, large.capacity());
    assertEquals(16, limited.maxCapacity());
    small.release();
    assertTrue(large.release() && limited.release());
  }
}
