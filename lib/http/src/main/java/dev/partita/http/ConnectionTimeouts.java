package dev.partita.http;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends connections whose clients are idle, late or slow. Checks them on every tick. */
final class ConnectionTimeouts {
  private static final Logger LOGGER = LoggerFactory.getLogger(ConnectionTimeouts.class);

  private static final Duration OUTDATED_IDLE_TIMEOUT = Duration.ofSeconds(30);

  private final ConnectionLoop loop;
  private final Connection connection;
  private final RequestDecoder decoder;
  private final RequestReceiver receiver;
  private final ConnectionOutput output;
  private BooleanSupplier isCertificateReplaced = () -> false;
  private long idleSince;

  ConnectionTimeouts(
      ConnectionLoop loop,
      Connection connection,
      RequestDecoder decoder,
      RequestReceiver receiver,
      ConnectionOutput output) {
    this.loop = loop;
    this.connection = connection;
    this.decoder = decoder;
    this.receiver = receiver;
    this.output = output;
    this.idleSince = loop.tick();
  }

  /** Called when every request has its response. */
  void allAnswered() {
    idleSince = loop.tick();
  }

  void tick() {
    Pace upload = receiver.measure();
    Pace download = output.measure();
    connection.isOutdated = isCertificateReplaced.getAsBoolean();
    long idleTicksMax = loop.ticks(loop.configuration().idleTimeout());
    if (connection.isOutdated) {
      idleTicksMax = Math.min(idleTicksMax, loop.ticks(OUTDATED_IDLE_TIMEOUT));
    }
    boolean idle = idleTicks() >= idleTicksMax;
    if (isHandshakeLate() || output.isStuck(loop.tick()) || (!output.isLingering() && idle)) {
      LOGGER.debug("A connection timed out: idle={} {}", idle, connection);
      connection.closeNow();
    } else if (!output.isLingering() && (upload.isStalled() || isRequestLate())) {
      LOGGER.debug("A request arrived too slowly: {}", connection);
      if (receiver.isIdle()) {
        connection.closeNow();
      } else {
        connection.fail(loop.errorPages().tooSlow());
      }
    } else if (receiver.slowBytes() + output.slowBytes() > 0) {
      loop.addSlowClient(
          new SlowClients.SlowClient(
              connection,
              receiver.slowBytes() + output.slowBytes(),
              Math.max(upload.bytesPerSecond(), download.bytesPerSecond())));
    }
  }

  /** Once the condition holds, the connection ends with its next response, or when it is idle. */
  void endWhen(BooleanSupplier certificateIsReplaced) {
    isCertificateReplaced = certificateIsReplaced;
  }

  private boolean isHandshakeLate() {
    return connection.handshaking
        && loop.tick() - idleSince >= loop.ticks(loop.configuration().uploadTimeout());
  }

  private boolean isRequestLate() {
    long since = decoder.receivingSince();
    return since != RequestDecoder.NOT_RECEIVING
        && loop.tick() - since >= loop.ticks(loop.configuration().requestTimeout());
  }

  /**
   * For how many ticks the client has neither waited for a response nor completed the head of a
   * request.
   */
  long idleTicks() {
    if (connection.hasRequests() || output.isBusy()) {
      return 0;
    }
    long since = decoder.receivingSince();
    return loop.tick() - (since == RequestDecoder.NOT_RECEIVING ? idleSince : since);
  }

  /** Disconnects the client to make room for others, if it is still slow. */
  void cutOff() {
    if (receiver.slowBytes() > 0) {
      connection.fail(loop.errorPages().tooSlow());
    } else if (output.slowBytes() > 0) {
      connection.closeNow();
    }
  }
}
