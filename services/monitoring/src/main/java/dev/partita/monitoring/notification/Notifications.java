package dev.partita.monitoring.notification;

import dev.partita.monitoring.notification.DeliveryQueue.Limits;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends messages to the configured destinations; a slow one does not delay the other. */
public final class Notifications implements AutoCloseable {
  private final List<DeliveryQueue> queues = new ArrayList<>();

  /** Uses settings that have no {@link NotificationSettings#errors() errors}. */
  public Notifications(NotificationSettings settings) {
    if (!settings.webhook().isEmpty()) {
      queues.add(new DeliveryQueue(new Webhook(URI.create(settings.webhook())), Limits.DEFAULT));
    }
    if (!settings.command().isEmpty()) {
      queues.add(new DeliveryQueue(new Command(Path.of(settings.command())), Limits.DEFAULT));
    }
  }

  /** Whether a message would reach anybody. */
  public boolean hasDestination() {
    return !queues.isEmpty();
  }

  /**
   * Queues a message without waiting for its delivery.
   *
   * @param outcome called for each destination with null, or with the cause of the failure; once
   *     with a failure if there is no destination. It may block and must not throw
   */
  public void send(byte[] message, Consumer<@Nullable String> outcome) {
    if (queues.isEmpty()) {
      outcome.accept("the server has neither alarm-webhook nor alarm-command set");
    }
    queues.forEach(queue -> queue.send(message, outcome));
  }

  @Override
  public void close() {
    queues.forEach(DeliveryQueue::close);
  }
}
