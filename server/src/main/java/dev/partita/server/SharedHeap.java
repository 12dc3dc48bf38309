package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.engine.capacity.SampleBudget;

/** The budgets that all regions and accounts of a process share; {@link NodeMemory} sizes them. */
record SharedHeap(SampleBudget samples) {
  static SharedHeap of(NodeMemory memory, Clock clock) {
    return new SharedHeap(
        new SampleBudget(memory.sampleBytes(), clock, Thread::startVirtualThread));
  }
}
