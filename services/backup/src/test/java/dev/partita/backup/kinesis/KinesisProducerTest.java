package dev.partita.backup.kinesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

class KinesisProducerTest {
  @Test
  void throttledRecordsStayPendingInOrder() throws IOException {
    var accepted = PutRecordsResultEntry.builder().sequenceNumber("1").build();
    var throttled =
        PutRecordsResultEntry.builder().errorCode("ProvisionedThroughputExceededException").build();
    List<KinesisRecord> pending = new ArrayList<>();
    Stream.of("a", "b", "c", "d", "e")
        .forEach(key -> pending.add(new KinesisRecord(key, new byte[0])));
    KinesisProducer.removeAccepted(pending, List.of(accepted, throttled, accepted, throttled));
    assertThrows(
        IOException.class, () -> KinesisProducer.removeAccepted(pending, List.of(throttled)));
    assertEquals(
        List.of("b", "d", "e"), pending.stream().map(KinesisRecord::partitionKey).toList());
  }
}
