package dev.partita.server.migration;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.base.InvariantBrokenException;
import dev.partita.base.RandomSource;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.BackfillPosition;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.local.LocalLog;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.Durability;
import dev.partita.storage.WritableStore;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conversions of states that the fixtures of format 1 do not contain. */
class ConversionTest {
  private final Random random = new Random(1);

  @Test
  void shardsKeepTheirParentsUnlessTheseWereTrimmed() {
    FieldWriter old = new FieldWriter().integer(1, 40).integer(2, 50).integer(3, 7);
    for (int[] numberAndParent : new int[][] {{5, 4}, {6, 5}, {7, 0}}) {
      int number = numberAndParent[0];
      old.nested(
          4,
          new FieldWriter()
              .integer(2, number)
              .integer(3, numberAndParent[1])
              .integer(6, number * 100L));
    }
    byte[] key = ByteBuffer.allocate(9).put((byte) 'l').putLong(33).array();
    ChangeLogState log = ChangeLogState.decode(GroupConversion.changeLog(key, old.toRecord()));
    assertEquals(
        Arrays.asList(null, new StreamShard.Parent(33, 5, 500), null),
        log.shards().stream().map(StreamShard::parent).toList());
    assertEquals(new ChangeLogState(40, 50, 7, log.shards()), log);
  }

  @Test
  void randomTokensAreConvertedOnceAndDamagedOnesRejected() {
    for (int round = 0; round < 1_000; round++) {
      byte[] key = bytes(1 + random.nextInt(60));
      byte[] head = bytes(25);
      int tables = 1 + random.nextInt(100);
      byte[] units = ByteBuffer.wrap(bytes(2 + 4 * tables)).putShort((short) tables).array();
      byte[] old = sealed(key, head, units);
      byte[] expected = sealed(key, head, new byte[8], units);
      assertArrayEquals(expected, GroupConversion.token(key, old));
      assertArrayEquals(expected, GroupConversion.token(key, expected));

      byte[] truncated = Arrays.copyOf(old, random.nextInt(old.length));
      assertThrows(InvariantBrokenException.class, () -> GroupConversion.token(key, truncated));
      old[random.nextInt(old.length)]++;
      assertThrows(InvariantBrokenException.class, () -> GroupConversion.token(key, old));
    }
  }

  /** The positions fill more than one batch. */
  @Test
  void theCatalogReadsConvertedBackfillPositions(@TempDir Path directory) {
    FieldWriter table = new FieldWriter().text(1, "x").integer(2, 9).text(4, "ACTIVE");
    table.nested(7, new FieldWriter().text(1, "p").text(2, "HASH").text(3, "S"));
    table.nested(8, new FieldWriter().text(1, "PAY_PER_REQUEST"));
    table.nested(10, new FieldWriter().integer(1, 1).integer(2, 1).integer(3, 0));
    List<BackfillPosition> expected = new ArrayList<>();
    for (int partition = 1; partition <= 2_000; partition++) {
      Bytes lastKey = random.nextBoolean() ? Bytes.wrap(bytes(2_000)) : null;
      int purpose = partition / 1_000;
      int done = random.nextInt(1_000_000);
      int finished = random.nextInt(2);
      FieldWriter old = new FieldWriter().integer(1, purpose).integer(2, partition);
      old.integer(4, done).integer(5, finished);
      table.nested(15, lastKey == null ? old : old.bytes(3, lastKey.array()));
      expected.add(
          new BackfillPosition(purpose, new PartitionId(partition), lastKey, done, finished == 1));
    }
    try (SharedMemory memory = new SharedMemory(16 << 20, 16 << 20);
        WritableStore store =
            RocksDbStore.open(directory, Durability.ASYNC, memory, Clock.SYSTEM)) {
      RecordRewriter rewriter = new RecordRewriter(store, _ -> {});
      rewriter.put(ColumnFamily.META, new byte[] {'t', 'x'}, table.toRecord());
      rewriter.finish();
      CatalogConversion.run(rewriter);
      assertEquals(1, rewriter.finish());
      DiskSpace space = new DiskSpace(() -> 1L << 40, 0, Clock.SYSTEM);
      try (LocalLog log = LocalLog.open(store, space, FatalErrorHandler.halting())) {
        TableCatalog catalog = new TableCatalog(store, log, Clock.SYSTEM, RandomSource.SYSTEM);
        assertEquals(expected, Objects.requireNonNull(catalog.find("x")).derived().backfills());
      }
    }
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] sealed(byte[] key, byte[]... parts) {
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    Stream.of(parts).forEach(value::writeBytes);
    CRC32C checksum = new CRC32C();
    checksum.update(key);
    checksum.update(value.toByteArray());
    value.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
    return value.toByteArray();
  }
}
