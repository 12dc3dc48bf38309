package dev.partita.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OrderedFloatsTest {

  private static float stored(DecimalNumber number) {
    AttributeValue list =
        new AttributeValue.ListValue(List.of(AttributeValue.NumberValue.of(number)));
    return Item.ofEncoded(Item.of(Map.of("e", list)).encoded()).floats("e")[0];
  }

  @Test
  void floatsSurviveTheirShortAndLongTexts() {
    Random random = new Random(1);
    for (int round = 0; round < 50_000; round++) {
      float value = Float.intBitsToFloat(random.nextInt());
      if (Float.isFinite(value) && value != 0) {
        for (String text : List.of(Float.toString(value), Double.toString(value))) {
          assertEquals(value, stored(DecimalNumber.parse(text)), text);
          assertEquals(value, DecimalNumber.parse(text).toFloat(), text);
        }
      }
    }
  }

  @Test
  void otherNumbersAreRounded() {
    for (String text :
        List.of(
            "0",
            "16777217",
            "-2147483649",
            "3.4028235e38",
            "3.4028236e38",
            "-1e125",
            "1e-46",
            "1e-130",
            "0." + "3".repeat(38))) {
      assertEquals(Float.parseFloat(text), stored(DecimalNumber.parse(text)), text);
      assertEquals(Float.parseFloat(text), DecimalNumber.parse(text).toFloat(), text);
    }
  }
}
