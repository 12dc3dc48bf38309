package dev.partita.bench.ycsb;

import dev.partita.bench.Call;
import java.util.SplittableRandom;

/** The records of a table, for the workloads that read and update, with uniform keys. */
public final class UniformRecords {
  /** The size of a record's fields. */
  public static final int BYTES = YcsbRequests.FIELDS * YcsbRequests.FIELD_BYTES;

  private final YcsbRequests requests;
  private final long count;

  /** The records 0 to {@code count} - 1 in a table with the string keys pk and sk. */
  public UniformRecords(String table, long count) {
    this.requests = new YcsbRequests(table, false);
    this.count = count;
  }

  /** A record as JSON. */
  public String item(long record, SplittableRandom random) {
    return requests.item(record, random);
  }

  /** The next request of workload A, B or C. */
  public Call next(YcsbWorkload workload, SplittableRandom random) {
    if (workload.write != YcsbWorkload.Action.UPDATE) {
      throw new IllegalArgumentException(
          "workload " + workload + " does more than read and update");
    }
    long record = random.nextLong(count);
    return random.nextInt(100) < workload.readPercent
        ? requests.read(record)
        : requests.update(record, random);
  }
}
