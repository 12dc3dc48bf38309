package dev.partita.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the clients to disconnect when the server's byte budget is used up: those for which it
 * holds data and that are slow, the slowest first, over all event loops. Each loop reports its slow
 * clients on every tick. Any thread may request room.
 */
final class SlowClients {
  private static final Logger LOGGER = LoggerFactory.getLogger(SlowClients.class);

  /** Free at least this much at a time, if possible, so that the next requests find room too. */
  private static final long FREED_BYTES_MIN = 1 << 20;

  /**
   * A slow client at the last tick of its event loop.
   *
   * @param heldBytes the memory that the server holds for it
   * @param bytesPerSecond how fast it last sent or read
   */
  record SlowClient(Connection connection, long heldBytes, long bytesPerSecond) {}

  private static final Comparator<SlowClient> SLOWEST_FIRST =
      Comparator.comparingLong(SlowClient::bytesPerSecond)
          .thenComparing(Comparator.comparingLong(SlowClient::heldBytes).reversed());

  /** Synchronized on itself. */
  private final Map<ConnectionLoop, List<SlowClient>> reported = new HashMap<>();

  private final AtomicLong leavingBytes = new AtomicLong();

  /** Replaces the previous report of {@code loop}. */
  void report(ConnectionLoop loop, List<SlowClient> clients) {
    synchronized (reported) {
      reported.put(loop, clients);
    }
  }

  /** How many clients could be disconnected now. */
  int count() {
    synchronized (reported) {
      return reported.values().stream().mapToInt(List::size).sum();
    }
  }

  /** The memory held for clients that are being disconnected: it will soon be free. */
  long leavingBytes() {
    return leavingBytes.get();
  }

  /**
   * Disconnects clients until {@code bytes} are freed, and counts their memory as {@link
   * #leavingBytes} until it is free. If there are too few slow clients, returns false and
   * disconnects none.
   */
  boolean makeRoom(long bytes) {
    List<SlowClient> leaving = choose(bytes);
    for (SlowClient client : leaving) {
      leavingBytes.addAndGet(client.heldBytes);
      try {
        client.connection.loop().eventLoop().execute(() -> cutOff(client));
      } catch (RejectedExecutionException e) {
        LOGGER.debug("Failed to disconnect a slow client: the server is closed", e);
      }
    }
    return !leaving.isEmpty();
  }

  private List<SlowClient> choose(long bytes) {
    synchronized (reported) {
      List<SlowClient> clients = new ArrayList<>();
      reported.values().forEach(clients::addAll);
      if (clients.stream().mapToLong(SlowClient::heldBytes).sum() < bytes) {
        return List.of();
      }
      clients.sort(SLOWEST_FIRST);
      long free = 0;
      int count = 0;
      while (count < clients.size() && free < Math.max(bytes, FREED_BYTES_MIN)) {
        free += clients.get(count).heldBytes;
        count++;
      }
      reported.clear();
      for (SlowClient staying : clients.subList(count, clients.size())) {
        reported.computeIfAbsent(staying.connection.loop(), loop -> new ArrayList<>()).add(staying);
      }
      return List.copyOf(clients.subList(0, count));
    }
  }

  private void cutOff(SlowClient client) {
    LOGGER.debug("Disconnecting a slow client to free memory: {}", client);
    client.connection.timeouts().cutOff();
    client.connection.loop().budget().returnSpare();
    leavingBytes.addAndGet(-client.heldBytes);
  }
}
