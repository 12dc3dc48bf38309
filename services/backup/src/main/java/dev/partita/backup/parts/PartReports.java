package dev.partita.backup.parts;

import dev.partita.engine.parts.PartContext;
import java.io.IOException;

/** How a part tells its coordinator of its progress. */
public record PartReports(PartContext context) {
  /** Reports a checkpoint whose effects are durable. */
  public void report(Checkpoint checkpoint, boolean finished) throws IOException {
    context.report(PartPlan.encode(checkpoint, finished));
  }

  /** Whether other parts wait for this node. */
  public boolean isContended() {
    return context.isContended();
  }
}
