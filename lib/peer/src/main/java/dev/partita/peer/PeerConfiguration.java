package dev.partita.peer;

import dev.partita.base.ClusterId;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.peer.certificate.CertificateFiles;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a node is called and where it listens.
 *
 * @param host where to listen for other nodes; all addresses are {@code 0.0.0.0}
 * @param port 0 lets the system choose one
 * @param certificates null for plain connections, which are possible between loopback addresses
 *     only
 */
public record PeerConfiguration(
    ClusterId cluster,
    NodeId node,
    String host,
    int port,
    Formats formats,
    @Nullable CertificateFiles certificates,
    Limits limits) {

  /**
   * Bounds on memory and patience.
   *
   * @param eventLoops threads that move bytes
   * @param heldBytesMax bytes held for requests and answers of all nodes together
   * @param askedBytesMax what may be asked over one connection at a time: requests and the longest
   *     answers to them; at least {@link Transport#EXCHANGE_BYTES_MAX} and 1 KiB. Further requests
   *     wait, with as many bytes at most
   * @param pingInterval how often a node shows that it is there
   * @param silenceMax after so long without a sign of life a connection is given up
   * @param reconnectPauseMax pauses between attempts to connect grow up to this
   * @param closeTimeout how long a close waits for answers that are due
   */
  public record Limits(
      int eventLoops,
      long heldBytesMax,
      long askedBytesMax,
      Duration pingInterval,
      Duration silenceMax,
      Duration reconnectPauseMax,
      Duration closeTimeout) {

    /** Fit for a node with 1 GB of memory or more. */
    public static final Limits DEFAULT =
        new Limits(
            2,
            128 << 20,
            32 << 20,
            Duration.ofSeconds(1),
            Duration.ofSeconds(6),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5));

    /**
     * Checks that the largest exchange fits.
     *
     * @throws IllegalArgumentException if a bound is too small
     */
    public Limits {
      long least = Transport.EXCHANGE_BYTES_MAX + PendingRequest.OVERHEAD_BYTES;
      if (eventLoops < 1
          || askedBytesMax < least
          || heldBytesMax < 2 * least
          || silenceMax.compareTo(pingInterval.multipliedBy(2)) < 0) {
        throw new IllegalArgumentException("Limits between nodes are too small: " + this);
      }
    }
  }
}
