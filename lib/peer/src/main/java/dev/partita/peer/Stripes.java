package dev.partita.peer;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Additional connections to one node, on other event loops, so that a large machine with few peers
 * uses all its loops. They are opened on first use, with the ordinary handshake, so older nodes
 * accept them. Thread-safe.
 */
final class Stripes {
  /** Streams that are equal modulo this number share a connection. */
  private static final int STREAMS = 256;

  private final Supplier<Peer> factory;
  private final List<Peer> peers = new CopyOnWriteArrayList<>();

  /** Streams are numbered by first use, from 1: those of one leader often differ by a constant. */
  private final AtomicIntegerArray ordinals = new AtomicIntegerArray(STREAMS);

  private int lastOrdinal;
  private boolean isClosed;

  Stripes(Supplier<Peer> factory) {
    this.factory = factory;
  }

  /**
   * The stripe of a stream; null if it uses the first connection, or its stripe is not connected.
   *
   * @param count connections in all, including the first
   */
  @Nullable Peer find(int stream, int count) {
    int slot = Math.floorMod(stream, STREAMS);
    int ordinal = ordinals.get(slot);
    int place = (ordinal == 0 ? number(slot) : ordinal) % count - 1;
    if (place >= peers.size()) {
      open(place + 1);
      return null;
    }
    return place >= 0 && peers.get(place).isConnected() ? peers.get(place) : null;
  }

  private synchronized int number(int slot) {
    if (ordinals.get(slot) == 0) {
      ordinals.set(slot, ++lastOrdinal);
    }
    return ordinals.get(slot);
  }

  private synchronized void open(int size) {
    while (!isClosed && peers.size() < size) {
      Peer stripe = factory.get();
      peers.add(stripe);
      stripe.connect();
    }
  }

  void each(Consumer<Peer> action) {
    peers.forEach(action);
  }

  synchronized void close() {
    isClosed = true;
    peers.forEach(Peer::close);
  }
}
