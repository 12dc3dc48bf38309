package dev.partita.monitoring.notification;

import dev.partita.base.retry.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delivers messages to one destination in order, on a thread that exists while there are any. */
final class DeliveryQueue implements AutoCloseable {
  private final Destination destination;
  private final Limits limits;
  private final Deque<Delivery> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private @Nullable Thread worker;
  private boolean isClosed;

  /**
   * The limits of a queue.
   *
   * @param timeout of one attempt
   * @param backoff before the first retry; it doubles for each further one
   */
  record Limits(int messages, long bytes, int attempts, Duration timeout, Duration backoff) {
    static final Limits DEFAULT =
        new Limits(1_000, 4 << 20, 4, Duration.ofSeconds(10), Duration.ofSeconds(1));
  }

  private record Delivery(byte[] message, Consumer<@Nullable String> outcome) {}

  DeliveryQueue(Destination destination, Limits limits) {
    this.destination = destination;
    this.limits = limits;
  }

  /** Queues a message. If the queue is full, {@code outcome} gets a failure at once. */
  void send(byte[] message, Consumer<@Nullable String> outcome) {
    if (!offer(new Delivery(message, outcome))) {
      outcome.accept("the notification queue is full or closed");
    }
  }

  private synchronized boolean offer(Delivery delivery) {
    if (isClosed
        || waiting.size() >= limits.messages
        || waitingBytes + delivery.message.length > limits.bytes) {
      return false;
    }
    waiting.addLast(delivery);
    waitingBytes += delivery.message.length;
    if (worker == null) {
      worker = Thread.ofVirtual().name("alarm-notifications").start(this::work);
    }
    return true;
  }

  private synchronized @Nullable Delivery next() {
    Delivery next = isClosed ? null : waiting.pollFirst();
    if (next == null) {
      worker = null;
    } else {
      waitingBytes -= next.message.length;
    }
    return next;
  }

  private void work() {
    try {
      for (Delivery delivery = next(); delivery != null; delivery = next()) {
        delivery.outcome.accept(deliver(delivery.message));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private @Nullable String deliver(byte[] message) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      String failure;
      try {
        failure = destination.deliver(message, limits.timeout);
      } catch (RuntimeException unexpected) {
        failure = "the delivery failed with " + unexpected.getClass().getSimpleName();
      }
      if (failure == null || attempt == limits.attempts) {
        return failure;
      }
      Thread.sleep(new Backoff(limits.backoff.toMillis(), Long.MAX_VALUE).delayMillis(attempt - 1));
    }
  }

  /** Drops the waiting messages and aborts the current attempt. */
  @Override
  public void close() {
    Thread running;
    synchronized (this) {
      isClosed = true;
      running = worker;
    }
    if (running != null) {
      running.interrupt();
      try {
        // Long enough to kill a command, which would otherwise outlive the server.
        running.join(1_000);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
