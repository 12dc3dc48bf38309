package dev.partita.bench.latency;

import java.time.Duration;

/** What a server's process has used. */
record ProcessUse(ProcessHandle process) {
  private static final Duration REST_STEP = Duration.ofMillis(300);
  private static final int REST_STEPS_MAX = 2_000;

  Duration cpuTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /**
   * Waits until the process uses at most a tenth of a processor, so that the compactions of one
   * measurement do not disturb the next.
   *
   * @return false if that did not happen within ten minutes
   */
  boolean awaitRest() throws InterruptedException {
    for (int step = 0; step < REST_STEPS_MAX; step++) {
      Duration before = cpuTime();
      Thread.sleep(REST_STEP);
      if (cpuTime().minus(before).compareTo(REST_STEP.dividedBy(10)) <= 0) {
        return true;
      }
    }
    return false;
  }
}
