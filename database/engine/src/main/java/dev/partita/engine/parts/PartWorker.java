package dev.partita.engine.parts;

import dev.partita.base.Scheduler;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.parts.PartStatus.State;
import dev.partita.engine.task.Ownership;
import dev.partita.engine.task.TaskGroup;
import dev.partita.engine.task.TaskSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the parts of one kind on this node, in the order of their arrival. An attempt stops when its
 * ownership ends or its coordinator no longer polls. Thread-safe; only {@link #close} may block.
 */
public final class PartWorker implements AutoCloseable {
  static final int ATTEMPTS_MAX = 4_096;
  static final long TICK_MILLIS = 500;

  /** Counted in ticks, so that a pause of this node does not end its attempts. */
  static final int SILENT_TICKS_MAX = 20;

  private final TableCatalog catalog;
  private final Scheduler timer;
  private final TaskGroup tasks;
  private final int runningMax;
  private final PartContext.Factory factory;
  private final Map<Long, Attempt> attempts = new LinkedHashMap<>();
  private volatile boolean isContended;
  private boolean isTicking;

  /**
   * A worker that is idle until a {@link PartChannel} gives it parts.
   *
   * @param timer for steps that do not block
   * @param settings of the attempts, whose steps may block if that scheduler allows it
   * @param runningMax how many attempts of all jobs run at once
   */
  public PartWorker(
      TableCatalog catalog,
      Scheduler timer,
      TaskSettings settings,
      int runningMax,
      PartContext.Factory factory) {
    this.catalog = catalog;
    this.timer = timer;
    this.tasks = new TaskGroup(settings.restarting(), Ownership.LOCAL);
    this.runningMax = runningMax;
    this.factory = factory;
  }

  synchronized PartStatus start(PartRequest request, Ownership ownership) {
    if (tasks.isOver()) {
      return PartStatus.of(State.REFUSED);
    }
    if (attempts.size() >= ATTEMPTS_MAX) {
      return PartStatus.of(State.BUSY);
    }
    attempts.putIfAbsent(request.attempt(), new Attempt(request, ownership));
    if (!isTicking) {
      isTicking = true;
      timer.schedule(this::tick, TICK_MILLIS);
    }
    return poll(request.attempt());
  }

  synchronized PartStatus poll(long id) {
    Attempt attempt = attempts.get(id);
    if (attempt == null) {
      return PartStatus.of(State.REFUSED);
    }
    attempt.silentTicks = 0;
    PartStatus status = attempt.status();
    if (attempt.ownership.isOver()) {
      // Its failure may be an effect of the deposition, but its progress is durable.
      status = new PartStatus(State.REFUSED, status.progress(), "", "");
    }
    if (status.state() != State.RUNNING) {
      drop(id);
    }
    admit();
    return status;
  }

  synchronized PartStatus stop(long id) {
    drop(id);
    return PartStatus.of(State.REFUSED);
  }

  private void drop(long id) {
    Attempt attempt = attempts.remove(id);
    if (attempt != null && attempt.status().state() == State.RUNNING) {
      tasks.cancelIf(key(id)::equals);
    }
  }

  private static String key(long id) {
    return Long.toHexString(id);
  }

  private void admit() {
    boolean waits = false;
    for (Attempt attempt : attempts.values()) {
      if (attempt.isAdmitted || attempt.request.catalogVersion() > catalog.version()) {
        continue;
      }
      // A stopped task keeps its place until its step has returned.
      if (tasks.size() >= runningMax) {
        waits = true;
        break;
      }
      attempt.isAdmitted = true;
      tasks.ensure(
          key(attempt.request.attempt()),
          attempt.ownership,
          loop -> attempt.task(factory, loop, () -> isContended));
    }
    isContended = waits;
  }

  private synchronized void tick() {
    for (Attempt attempt : List.copyOf(attempts.values())) {
      if (++attempt.silentTicks > SILENT_TICKS_MAX) {
        drop(attempt.request.attempt());
      }
    }
    tasks.cancelDeposed();
    admit();
    isTicking = !attempts.isEmpty();
    if (isTicking) {
      timer.schedule(this::tick, TICK_MILLIS);
    }
  }

  /** How many attempts run on this node. */
  public int running() {
    return tasks.size();
  }

  @Override
  public void close() {
    tasks.close();
    synchronized (this) {
      attempts.clear();
    }
  }
}
