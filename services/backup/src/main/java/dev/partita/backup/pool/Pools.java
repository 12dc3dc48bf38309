package dev.partita.backup.pool;

import dev.partita.base.Scheduler;
import dev.partita.base.ThreadScheduler;

/** Provides threads for steps that block. */
public interface Pools {
  /** Gives each caller new threads. */
  Pools OWN =
      new Pools() {
        @Override
        public Pool open(String name, int threads) {
          ThreadScheduler scheduler = new ThreadScheduler(name, threads);
          return new Pool(scheduler, scheduler::close);
        }

        @Override
        public Pools widened(int threadsMax) {
          return (name, _) -> {
            ElasticScheduler scheduler = new ElasticScheduler(name, threadsMax);
            return new Pool(scheduler, scheduler::close);
          };
        }
      };

  /** {@code close} drops the pending steps and waits briefly for the running ones. */
  record Pool(Scheduler scheduler, Runnable close) {}

  /** A pool whose {@code name} stands for one kind of work. */
  Pool open(String name, int threads);

  /**
   * Pools that may grow to {@code threadsMax}, for steps that mostly wait and have a {@link
   * HeapBudget}. Shared threads do not grow.
   */
  default Pools widened(int threadsMax) {
    return this;
  }
}
