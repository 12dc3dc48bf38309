package dev.partita.cli.transfer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;

/** The primary key of an item. It is equal for all spellings of a number or a binary value. */
record ItemKey(List<String> values) {
  /** Parsing a longer number takes too long, so all of them count as equal. */
  private static final int NUMBER_CHARS_MAX = 1_000;

  /**
   * Reads the key of an item in the API's JSON. The server judges whether it is valid.
   *
   * @param names of the key attributes; if there are none, all keys are equal
   */
  static ItemKey of(byte[] item, List<String> names) throws IOException {
    List<String> values = new ArrayList<>(Collections.nCopies(names.size(), ""));
    try (JsonParser parser = JsonTree.parser(item)) {
      parser.nextToken();
      int missing = names.size();
      while (missing > 0 && parser.nextToken() == JsonToken.FIELD_NAME) {
        int index = names.indexOf(parser.currentName());
        parser.nextToken();
        if (index < 0) {
          parser.skipChildren();
        } else {
          values.set(index, canonical(JsonTree.read(parser)));
          missing--;
        }
      }
    } catch (StreamConstraintsException _) {
      // Such an item is far beyond the server's limits.
    }
    return new ItemKey(values);
  }

  private static String canonical(JsonTree value) {
    try {
      if (value.get("N").value() instanceof String number) {
        return number.length() > NUMBER_CHARS_MAX
            ? ""
            : new BigDecimal(number).stripTrailingZeros().toString();
      }
      if (value.get("B").value() instanceof String binary) {
        return Base64.getEncoder().encodeToString(Base64.getMimeDecoder().decode(binary));
      }
    } catch (IllegalArgumentException | ArithmeticException _) {
      return "";
    }
    return value.get("S").value() instanceof String text ? text : "";
  }
}
