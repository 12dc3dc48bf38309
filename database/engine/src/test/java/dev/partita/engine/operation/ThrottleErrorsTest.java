package dev.partita.engine.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.capacity.Throttle;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.capacity.Throttle.Limit;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableSettings;
import dev.partita.engine.metadata.ThroughputChanges;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.TableStatus;
import dev.partita.model.api.ThrottlingReason;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row was measured on AWS in October 2026, but for the last. */
class ThrottleErrorsTest {
  private static final ServerIdentity IDENTITY = new ServerIdentity("us-east-1", "000000000000");
  private static final String TABLE = "arn:aws:dynamodb:us-east-1:000000000000:table/t";

  private static TableDescriptor table(BillingMode mode) {
    return new TableDescriptor(
        "t",
        "uuid",
        TableStatus.ACTIVE,
        1,
        1,
        MemoryNode.KEY,
        new TableSettings(
            mode,
            1,
            1,
            ThroughputChanges.NONE,
            List.of(),
            null,
            null,
            null,
            0,
            null,
            null,
            false,
            Map.of()),
        Map.of(),
        new PartitionMap(1, List.of()),
        DerivedData.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "PROVISIONED, READ, PROVISIONED, -, for the table was, TableReadProvisioned",
        "PROVISIONED, WRITE, PROVISIONED, -, for the table was, TableWriteProvisioned",
        "PROVISIONED, WRITE, KEY_RANGE, -, for the table was, TableWriteKeyRange",
        "PROVISIONED, READ, PROVISIONED, i, for the table was, IndexReadProvisioned",
        "PROVISIONED, WRITE, PROVISIONED, i, global secondary indexes of, IndexWriteProvisioned",
        "PAY_PER_REQUEST, WRITE, KEY_RANGE, -, if you have a hot key, TableWriteKeyRange",
        "PAY_PER_REQUEST, READ, KEY_RANGE, -, if you have a hot key, -",
        "PAY_PER_REQUEST, READ, MAX_ON_DEMAND, -, the maximum OnDemand, TableReadMaxOnDemand",
        "PAY_PER_REQUEST, WRITE, MAX_ON_DEMAND, -, the maximum OnDemand, TableWriteMaxOnDemand",
        "PAY_PER_REQUEST, WRITE, KEY_RANGE, i, scaling your index so, IndexWriteKeyRange",
      })
  void saysWhatAwsSays(
      BillingMode mode,
      Access access,
      Limit limit,
      @Nullable String index,
      String text,
      @Nullable String reason) {
    ApiError error = ThrottleErrors.of(new Throttle(access, limit, index), table(mode), IDENTITY);
    assertEquals(
        mode == BillingMode.PROVISIONED
            ? ErrorType.PROVISIONED_THROUGHPUT_EXCEEDED
            : ErrorType.THROTTLING,
        error.type());
    assertEquals(1, error.message().split(text, -1).length - 1, error.message());
    assertEquals(
        reason == null
            ? List.of()
            : List.of(
                new ThrottlingReason(
                    reason + "ThroughputExceeded", index == null ? TABLE : TABLE + "/index/i")),
        error.throttlingReasons());
  }
}
