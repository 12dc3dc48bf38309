package dev.partita.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;

/**
 * Writes to a connection: flushes once per burst, charges unsent data of slow readers to the
 * budget, and closes the connection in an orderly way.
 */
final class ConnectionOutput {
  /** A client must read at least this much during each response timeout. */
  static final long PROGRESS_BYTES_MIN = 64 << 10;

  private static final long NEVER = -1;

  private final ConnectionLoop loop;
  private final Channel channel;
  private final Connection connection;
  private boolean held;
  private boolean flushWanted;
  private boolean flushScheduled;

  /** Bytes written but not yet accepted by the socket, as charged to the budget. */
  private long waitingBytes;

  private boolean waitingForReader;
  private long writtenBytes;
  private long waitingSince;
  private long takenBytesThen;
  private boolean closing;
  private long lingerSince = NEVER;
  private final Pace pace;

  ConnectionOutput(ConnectionLoop loop, Channel channel, Connection connection) {
    this.loop = loop;
    this.channel = channel;
    this.connection = connection;
    this.pace = loop.newPace();
  }

  /** Delays flushes until {@link #releaseFlushes}. Returns whether they were already delayed. */
  boolean holdFlushes() {
    boolean before = held;
    held = true;
    return before;
  }

  void releaseFlushes() {
    held = false;
    if (flushWanted) {
      flushLater();
    }
  }

  void write(ByteBuf bytes) {
    writtenBytes += bytes.readableBytes();
    flushWanted = true;
    var _ = channel.write(bytes, channel.voidPromise());
  }

  /** Flushes written data; during a burst, together with the responses that follow. */
  void flush() {
    if (!flushWanted || held) {
      return;
    }
    if (!loop.isTakingOver()) {
      flushNow();
    } else {
      flushLater();
    }
  }

  private void flushLater() {
    if (!flushScheduled) {
      flushScheduled = true;
      if (loop.isTakingOver()) {
        loop.flushes().addUnscheduled(this::flushNow);
      } else {
        loop.flushes().add(this::flushNow);
      }
    }
  }

  private void flushNow() {
    flushScheduled = false;
    if (flushWanted) {
      flushWanted = false;
      channel.flush();
      charge();
    }
  }

  /** Whether one more response may be written. Flushes first if necessary. */
  boolean makeRoom() {
    if (!channel.isWritable()) {
      flushNow();
    }
    return channel.isWritable() && !closing;
  }

  /** Charges the bytes that the socket has not accepted, and repeats this once it has. */
  private void charge() {
    var buffer = channel.unsafe().outboundBuffer();
    long waiting = buffer == null ? 0 : buffer.totalPendingWriteBytes();
    if (waiting > waitingBytes) {
      loop.budget().takeBeyondLimit(waiting - waitingBytes);
    } else if (waiting < waitingBytes) {
      loop.budget().release(waitingBytes - waiting);
    }
    waitingBytes = waiting;
    if (waiting > 0 && !waitingForReader) {
      waitingForReader = true;
      waitingSince = loop.tick();
      takenBytesThen = writtenBytes - waiting;
      var _ =
          channel
              .writeAndFlush(Unpooled.EMPTY_BUFFER)
              .addListener(future -> {
                waitingForReader = false;
                if (future.isSuccess()) {
                  // Not directly: this write itself still counts as pending.
                  loop.eventLoop().execute(this::charge);
                }
              });
    }
  }

  /** Whether the client still has to read something, or the connection is closing. */
  boolean isBusy() {
    return waitingForReader || closing;
  }

  /** Measures how fast the client reads. Called on every tick. */
  Pace measure() {
    if (waitingForReader) {
      charge();
    }
    pace.measure(waitingForReader ? this : null, writtenBytes - waitingBytes, loop.tick());
    return pace;
  }

  /** The unsent bytes if the client reads slowly, otherwise 0. */
  long slowBytes() {
    return pace.isSlow(waitingForReader ? this : null) ? waitingBytes : 0;
  }

  /** Whether the client reads too slowly, or does not close its side. */
  boolean isStuck(long now) {
    if (lingerSince != NEVER) {
      return now - lingerSince >= loop.lingerTicks();
    }
    if (!waitingForReader
        || now - waitingSince < loop.ticks(loop.configuration().responseTimeout())) {
      return false;
    }
    charge();
    long taken = writtenBytes - waitingBytes;
    if (taken - takenBytesThen < PROGRESS_BYTES_MIN) {
      return true;
    }
    takenBytesThen = taken;
    waitingSince = now;
    return false;
  }

  /**
   * Closes the connection when everything is written.
   *
   * @param linger whether more input may arrive: then only the output is closed, and the client
   *     gets some time to close the connection
   */
  void closeWhenWritten(boolean linger) {
    if (closing) {
      return;
    }
    closing = true;
    flushNow();
    var _ =
        channel
            .writeAndFlush(Unpooled.EMPTY_BUFFER)
            .addListener(future -> {
              if (linger && future.isSuccess() && channel instanceof DuplexChannel duplex) {
                lingerSince = loop.tick();
                var _ = duplex.shutdownOutput();
              } else {
                connection.closeNow();
              }
            });
  }

  boolean isLingering() {
    return lingerSince != NEVER;
  }

  /** Called when the channel is closed: no data is pending any more. */
  void closed() {
    loop.budget().release(waitingBytes);
    waitingBytes = 0;
  }
}
