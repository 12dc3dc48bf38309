package dev.partita.base.thread;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** A daemon thread of a pool whose tasks may compute for milliseconds. */
public final class BulkThread extends Thread {
  private BulkThread(Runnable work, String name) {
    super(work, name);
    setDaemon(true);
  }

  /** Creates threads whose names are {@code name}, a hyphen and a number. */
  public static ThreadFactory factory(String name) {
    AtomicInteger created = new AtomicInteger();
    return work -> new BulkThread(work, name + "-" + created.incrementAndGet());
  }

  /** Whether the caller may do long work itself instead of passing it to another thread. */
  public static boolean isCurrent() {
    return currentThread() instanceof BulkThread;
  }
}
