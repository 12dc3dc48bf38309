package dev.partita.protocol.encoding;

import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.AnswerMembers.Value;

/** Encodes responses that consist of generic members as JSON. */
final class AnswerEncoder {
  private static final int CAPACITY_INITIAL = 1024;

  private AnswerEncoder() {}

  static byte[] encode(AnswerMembers answer) {
    JsonWriter json = new JsonWriter(CAPACITY_INITIAL);
    write(json, answer);
    return json.toBytes();
  }

  private static void write(JsonWriter json, AnswerMembers structure) {
    json.startObject();
    structure.values().forEach((name, value) -> write(json.name(name), value));
    json.endObject();
  }

  private static void write(JsonWriter json, Value value) {
    switch (value) {
      case Value.Text(String text) -> json.value(text);
      case Value.Whole(long number) -> json.value(number);
      case Value.Fraction(double number) -> json.value(number);
      case Value.Flag(boolean flag) -> json.value(flag);
      case Value.Structure(AnswerMembers members) -> write(json, members);
      case Value.Attributes(var item) -> new ItemWriter(json).write(item);
      case Value.Listing(var elements) -> {
        json.startArray();
        elements.forEach(element -> write(json, element));
        json.endArray();
      }
    }
  }
}
