package dev.partita.peer;

import io.netty.channel.EventLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings things from any thread to an event loop. A burst of them wakes it once. */
final class HandOver<T> {
  private final EventLoop loop;
  private final Consumer<T> taker;
  private final Runnable afterwards;
  private final Queue<T> things = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean woken = new AtomicBoolean();

  /**
   * Takes effect with {@link #add}.
   *
   * @param taker takes each thing on the event loop
   * @param afterwards runs there after each burst
   */
  HandOver(EventLoop loop, Consumer<T> taker, Runnable afterwards) {
    this.loop = loop;
    this.taker = taker;
    this.afterwards = afterwards;
  }

  /**
   * Returns false if the event loop has ended: then {@link #poll} gives back what it did not take.
   */
  boolean add(T thing) {
    things.add(thing);
    if (woken.compareAndSet(false, true)) {
      try {
        loop.execute(this::takeOver);
      } catch (RejectedExecutionException ended) {
        woken.set(false);
        return false;
      }
    }
    return true;
  }

  @Nullable T poll() {
    return things.poll();
  }

  private void takeOver() {
    woken.set(false);
    T thing = things.poll();
    while (thing != null) {
      taker.accept(thing);
      thing = things.poll();
    }
    afterwards.run();
  }
}
