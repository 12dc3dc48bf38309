package dev.partita.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.dax.cache.AttributeListFile;
import dev.partita.dax.cache.AttributeLists;
import dev.partita.dax.codec.AttributeList;
import dev.partita.dax.codec.DaxException;
import dev.partita.dax.port.AttributeListStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttributeListsTest extends ServerFixture {
  @Test
  void idsAreAFixedFunctionOfTheNames() throws Exception {
    assertEquals(1_637_904_312_612_715L, one.define("v"));
    assertEquals(1, AttributeList.of(List.of()).id());
    assertNotEquals(AttributeList.of(List.of("a", "b")), AttributeList.of(List.of("b", "a")));
  }

  @Test
  void withoutAStoreAnOldIdIsRefusedNeverReassigned() throws Exception {
    long id = one.define("v");
    restart();
    assertNotEquals(id, one.define("other"));
    assertTrue(one.put("k", id, "x").error().contains("no longer knows attribute list " + id));
    assertTrue(backend.isIdle());
  }

  @Test
  void aFileKeepsListsThroughARestartAndATornWrite(@TempDir Path directory) throws Exception {
    List<Long> ids = new ArrayList<>();
    for (String name : List.of("first", "second")) {
      try (AttributeListFile file = AttributeListFile.open(directory)) {
        store = file;
        restart();
        ids.add(one.define(name));
        one.put("k", ids.getFirst(), "x");
        assertTrue(backend.next("PutItem").body().contains("\"first\":{\"S\":\"x\"}"));
      }
      byte[] torn = {(byte) 0x82, 0x61};
      Files.write(directory.resolve("dax-attribute-lists.cbor"), torn, StandardOpenOption.APPEND);
    }
    try (AttributeListFile file = AttributeListFile.open(directory)) {
      assertTrue(file.get(ids.getLast()).get().isPresent());
    }
  }

  @Test
  void aFullFileSkipsNewLists(@TempDir Path directory) throws Exception {
    try (AttributeListFile file = AttributeListFile.open(directory)) {
      file.putIfAbsent(2, Bytes.wrap(new byte[AttributeListStore.BYTES_MAX - 1])).get();
      Bytes list = Bytes.wrap(new byte[2]);
      assertEquals(list, file.putIfAbsent(3, list).get());
      assertEquals(Optional.empty(), file.get(3).get());
    }
  }

  @Test
  void aListWhoseIdIsTakenIsRefused() throws Exception {
    AttributeLists lists = new AttributeLists(AttributeListStore.NONE, 1 << 20);
    AttributeList first = lists.define(AttributeList.of(List.of("a"))).get();
    AttributeList colliding =
        new AttributeList(first.id(), AttributeList.of(List.of("b")).encoded());
    assertThrows(DaxException.class, () -> lists.define(colliding).get());
  }

  @Test
  void aListWithAKeyAttributeCannotRedirectAWrite() throws Exception {
    assertTrue(one.put("k", one.define("pk"), "other").error().startsWith("ValidationException"));
    assertTrue(backend.isIdle());
  }
}
