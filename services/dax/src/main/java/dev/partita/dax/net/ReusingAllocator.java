package dev.partita.dax.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * Gives an event loop the same direct buffer again and again, as long as each user releases it
 * before the next one asks. That is the case for small requests and replies, where Netty's pool and
 * its leak detection would take much of the time outside the kernel.
 */
public final class ReusingAllocator extends AbstractByteBufAllocator {
  private final ByteBufAllocator pool = ByteBufAllocator.DEFAULT;
  private final int bufferBytes;

  /** Holds one reference of its own to each buffer. */
  private final FastThreadLocal<ByteBuf> reused =
      new FastThreadLocal<>() {
        @Override
        protected ByteBuf initialValue() {
          return pool.directBuffer(bufferBytes);
        }

        @Override
        protected void onRemoval(ByteBuf buffer) {
          buffer.release();
        }
      };

  /** Larger buffers than {@code bufferBytes} come from Netty's pool. */
  public ReusingAllocator(int bufferBytes) {
    super(true);
    this.bufferBytes = bufferBytes;
  }

  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    if (initialCapacity > bufferBytes || maxCapacity != Integer.MAX_VALUE) {
      return pool.directBuffer(initialCapacity, maxCapacity);
    }
    ByteBuf buffer = reused.get();
    if (buffer.refCnt() > 1 || buffer.capacity() != bufferBytes) {
      // A slow connection keeps the buffer, and the loop continues with another.
      reused.remove();
      buffer = reused.get();
    }
    return buffer.clear().retain();
  }

  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return pool.heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return true;
  }
}
