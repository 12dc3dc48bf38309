package dev.partita.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.base.Bytes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SetMembersTest {
  private static Bytes bytes(int... values) {
    byte[] array = new byte[values.length];
    for (int index = 0; index < values.length; index++) {
      array[index] = (byte) values[index];
    }
    return Bytes.wrap(array);
  }

  @Test
  void stringsAreOrderedByTheirBytes() {
    // As UTF-16, the emoji would come before U+FF5E.
    assertEquals(
        List.of("", "B", "a", "é", "\uff5e", "😀"),
        List.copyOf(SetMembers.ofStrings(List.of("😀", "\uff5e", "é", "a", "B", ""))));
  }

  @Test
  void numbersAreOrderedByValue() {
    assertEquals(
        List.of("-10", "-9", "1.5", "9", "10"),
        SetMembers.ofNumbers(
                List.of("10", "9", "1.5", "-9", "-10").stream().map(DecimalNumber::parse).toList())
            .stream()
            .map(DecimalNumber::toString)
            .toList());
  }

  @Test
  void binariesAreOrderedAsUnsignedBytes() {
    assertEquals(
        List.of(bytes(), bytes(1), bytes(1, 0), bytes(0xff)),
        List.copyOf(SetMembers.ofBinaries(List.of(bytes(0xff), bytes(1, 0), bytes(1), bytes()))));
  }

  @Test
  void membersGivenTwiceAreThereOnce() {
    Set<String> members = SetMembers.ofStrings(List.of("b", "a", "b"));
    assertEquals(List.of("a", "b"), List.copyOf(members));
    assertThrows(UnsupportedOperationException.class, () -> members.add("c"));
  }
}
