package dev.partita.migrate.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Bytes;
import dev.partita.migrate.item.Digests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigestJoinTest {
  @ParameterizedTest
  @ValueSource(longs = {1_000, 1 << 20})
  void findsExactlyTheDifferingKeys(long bucketBytes, @TempDir Path directory) throws Exception {
    Random random = new Random(1);
    List<DigestJoin.Row> rows = new ArrayList<>();
    Set<Bytes> expected = new HashSet<>();
    for (int item = 0; item < 1_000; item++) {
      Bytes key = Bytes.wrap(("{\"k\":{\"N\":\"" + item + "\"}}").getBytes(UTF_8));
      Bytes digest = Digests.of(key.array());
      int fault = random.nextInt(20);
      if (fault != 0) {
        rows.add(new DigestJoin.Row(true, digest, digest, key));
      }
      if (fault != 1) {
        rows.add(
            new DigestJoin.Row(
                false, digest, fault == 2 ? Bytes.wrap(new byte[Digests.BYTES]) : digest, key));
      }
      if (fault < 3) {
        expected.add(key);
      }
    }
    Collections.shuffle(rows, random);
    List<Bytes> found = new ArrayList<>();
    try (DigestJoin join = new DigestJoin(directory, bucketBytes)) {
      for (DigestJoin.Row row : rows) {
        join.add(row);
      }
      join.differences(row -> found.add(row.key()));
    }
    assertEquals(expected, Set.copyOf(found));
    assertEquals(expected.size(), found.size());
  }
}
