package dev.partita.engine.controlplane;

import dev.partita.replication.AppendOutcome;
import java.util.function.Consumer;

/** The outcome of a step of a job. */
sealed interface StepOutcome {
  /** The only {@link Done}. */
  StepOutcome DONE = new Done();

  /** Everything that the step stands for is durable. */
  record Done() implements StepOutcome {}

  /**
   * Some of it may be missing; the step can be repeated.
   *
   * @param reason in words, for clients and the log
   */
  record Unavailable(String reason) implements StepOutcome {}

  /**
   * The outcome of a change of the catalog. If it is unknown, the next leadership of the metadata
   * group loads the catalog again and continues with the table.
   */
  static StepOutcome of(AppendOutcome outcome) {
    return switch (outcome) {
      case AppendOutcome.Applied _ -> DONE;
      case AppendOutcome.NotAppended not -> new Unavailable(not.reason().text());
      case AppendOutcome.Unknown _ ->
          new Unavailable("it is not known yet whether the change is stored");
    };
  }

  /**
   * Returns a consumer that runs {@code next} after success and otherwise passes the outcome on.
   */
  static Consumer<StepOutcome> then(Runnable next, Consumer<StepOutcome> end) {
    return outcome -> {
      switch (outcome) {
        case Done _ -> next.run();
        case Unavailable unavailable -> end.accept(unavailable);
      }
    };
  }
}
