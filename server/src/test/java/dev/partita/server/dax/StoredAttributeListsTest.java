package dev.partita.server.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Bytes;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.ErrorType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoredAttributeListsTest {
  private final MemoryRecords records = new MemoryRecords();

  private static final class MemoryRecords extends SystemTable {
    private final Map<String, byte[]> contents = new HashMap<>();

    MemoryRecords() {
      super(null, null, null, /* consistent= */ true);
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public synchronized CompletableFuture<List<Kept>> read(String kind, String first, String last) {
      return CompletableFuture.completedFuture(
          Stream.ofNullable(contents.get(first)).map(content -> new Kept(first, content)).toList());
    }

    @Override
    public synchronized CompletableFuture<ApiResponse> replace(
        String kind, Kept kept, long expires, byte[] expected) {
      if (!Arrays.equals(contents.get(kept.key()), expected)) {
        return CompletableFuture.failedFuture(
            new ApiException(new ApiError(ErrorType.CONDITIONAL_CHECK_FAILED, "")));
      }
      contents.put(kept.key(), kept.content());
      return CompletableFuture.completedFuture(new AnswerMembers());
    }
  }

  private static Bytes list(int size) {
    return Bytes.wrap(new byte[size]);
  }

  @Test
  void anIdKeepsItsFirstListAndBytesAreLimited() {
    StoredAttributeLists lists = new StoredAttributeLists(records, 100, 10);
    assertEquals(list(6), lists.putIfAbsent(2, list(6)).join());
    assertEquals(list(6), lists.putIfAbsent(2, list(1)).join());
    assertEquals(list(5), lists.putIfAbsent(3, list(5)).join());
    assertEquals(Optional.empty(), lists.get(3).join());
    assertEquals(list(4), lists.putIfAbsent(4, list(4)).join());
    assertEquals(Optional.of(list(4)), lists.get(4).join());
  }

  @Test
  void recordsKeepTheReleasedBytes() {
    HexFormat hex = HexFormat.of();
    records.contents.put("usage", hex.parseHex("01010101020106a335c53a"));
    records.contents.put("2", new byte[6]);
    StoredAttributeLists lists = new StoredAttributeLists(records, 100, 10);
    assertEquals(Optional.of(list(6)), lists.get(2).join());
    assertEquals(list(2), lists.putIfAbsent(3, list(2)).join());
    assertEquals("0000", hex.formatHex(records.contents.get("3")));
    assertEquals("010101020201086d6ff324", hex.formatHex(records.contents.get("usage")));
  }

  @Test
  void nodesShareTheLimitOnTheNumber() {
    List<StoredAttributeLists> nodes =
        Stream.generate(() -> new StoredAttributeLists(records, 50, 1_000)).limit(3).toList();
    LongStream.range(2, 200)
        .mapToObj(id -> nodes.get((int) id % 3).putIfAbsent(id, list(1)))
        .toList()
        .forEach(stored -> assertEquals(list(1), stored.join()));
    assertEquals(
        50,
        LongStream.range(2, 200).filter(id -> nodes.getFirst().get(id).join().isPresent()).count());
  }
}
