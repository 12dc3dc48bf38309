package dev.partita.backup.parts;

import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.job.RecordJson;
import dev.partita.backup.job.Records;
import dev.partita.base.Bytes;
import dev.partita.engine.parts.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Names the stored parts of a job.
 *
 * @param id keeps the plans of two coordinators apart; only one enters the job's record
 * @param expiresSecond removes the parts that a crash leaves behind
 */
public record PartPlan(String id, int parts, long expiresSecond) {
  /** The most parts of a job. */
  public static final int PARTS_MAX = 1_024;

  private static final Duration LIFETIME = Duration.ofDays(90);

  record Stored(String checkpoint, boolean finished) {
    static Stored of(Part part) {
      return new Stored(
          new String(part.checkpoint().array(), StandardCharsets.UTF_8), part.finished());
    }

    Part part() {
      return new Part(Bytes.wrap(checkpoint.getBytes(StandardCharsets.UTF_8)), finished);
    }
  }

  /** Stores new parts. */
  public static PartPlan create(EngineAccess engine, List<? extends Checkpoint> parts)
      throws IOException {
    long now = engine.serviceClock().wallMillis();
    PartPlan plan =
        new PartPlan(JobIds.next(now), parts.size(), LIFETIME.plusMillis(now).toSeconds());
    for (int number = 0; number < parts.size(); number++) {
      Stored stored = Stored.of(encode(parts.get(number), /* finished= */ false));
      if (!plan.records(engine).insert(Integer.toString(number), stored)) {
        throw new IOException("plan id " + plan.id + " is taken");
      }
    }
    return plan;
  }

  static Part encode(Checkpoint checkpoint, boolean finished) throws IOException {
    return new Part(Bytes.wrap(RecordJson.write(checkpoint)), finished);
  }

  static <C> List<C> decode(List<Part> parts, Class<C> type) throws IOException {
    List<C> checkpoints = new ArrayList<>();
    for (Part part : parts) {
      checkpoints.add(RecordJson.read(part.checkpoint().array(), type));
    }
    return checkpoints;
  }

  private Records<Stored> records(EngineAccess engine) {
    return new Records<>(engine.systemTable(), "part/" + id, Stored.class, _ -> expiresSecond);
  }

  /** The stored checkpoints. */
  public <C> List<C> checkpoints(EngineAccess engine, Class<C> type) throws IOException {
    return decode(load(engine), type);
  }

  List<Part> load(EngineAccess engine) throws IOException {
    List<Part> all = new ArrayList<>();
    for (int number = 0; number < parts; number++) {
      Stored stored = records(engine).find(Integer.toString(number));
      if (stored == null) {
        throw new PermanentFailure("part " + number + " of the job's state is missing");
      }
      all.add(stored.part());
    }
    return all;
  }

  /** Fails if another coordinator has stored a checkpoint since {@code expected}. */
  void store(EngineAccess engine, int number, Part expected, Part next) throws IOException {
    records(engine)
        .update(
            Integer.toString(number),
            present -> {
              if (!present.part().equals(expected)) {
                throw new IOException("another node has continued part " + number);
              }
              return Stored.of(next);
            });
  }

  /** Makes a finished part unfinished. It runs again when the job is next started. */
  public void restart(EngineAccess engine, int number, Checkpoint from) throws IOException {
    Stored next = Stored.of(encode(from, /* finished= */ false));
    records(engine).update(Integer.toString(number), present -> present.finished ? next : present);
  }

  /** Deletes the parts. Call it once no record names the plan. */
  public void delete(EngineAccess engine) throws IOException {
    for (int number = 0; number < parts; number++) {
      records(engine).delete(Integer.toString(number));
    }
  }
}
