package dev.partita.dax.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import java.io.IOException;
import java.math.BigDecimal;

/** Transcodes attribute values between CBOR and DynamoDB JSON. */
final class Values {
  static final int TAG_STRING_SET = 3321;
  private static final int TAG_NUMBER_SET = 3322;
  private static final int TAG_BINARY_SET = 3323;

  /** Twice DynamoDB's limit, which the backend checks. */
  private static final int DEPTH_MAX = 64;

  private Values() {}

  static void toJson(CborReader in, JsonGenerator json, int depth) throws IOException {
    if (depth > DEPTH_MAX) {
      throw DaxException.invalid("Nesting Levels have exceeded supported limits");
    }
    String type = typeOf(in);
    json.writeStartObject();
    json.writeFieldName(type);
    switch (type) {
      case "NULL" -> json.writeBoolean(in.skipNull());
      case "BOOL" -> json.writeBoolean(in.flag());
      case "M" -> {
        json.writeStartObject();
        int length = in.container(Cbor.MAP);
        for (int i = 0; in.hasNext(length, i); i++) {
          json.writeFieldName(in.text());
          toJson(in, json, depth + 1);
        }
        json.writeEndObject();
      }
      case "L", "SS", "NS", "BS" -> {
        boolean isList = type.equals("L");
        if (!isList) {
          in.head(Cbor.TAG);
        }
        json.writeStartArray();
        int length = in.container(Cbor.ARRAY);
        for (int i = 0; in.hasNext(length, i); i++) {
          if (isList) {
            toJson(in, json, depth + 1);
          } else {
            scalarToJson(type.charAt(0), in, json);
          }
        }
        json.writeEndArray();
      }
      default -> scalarToJson(type.charAt(0), in, json);
    }
    json.writeEndObject();
  }

  private static String typeOf(CborReader in) {
    return switch (in.peekType()) {
      case Cbor.TEXT -> "S";
      case Cbor.BYTES -> "B";
      case Cbor.ARRAY -> "L";
      case Cbor.MAP -> "M";
      case Cbor.TAG ->
          switch (Math.clamp(in.duplicate().head(Cbor.TAG), 0, Integer.MAX_VALUE)) {
            case TAG_STRING_SET -> "SS";
            case TAG_NUMBER_SET -> "NS";
            case TAG_BINARY_SET -> "BS";
            default -> "N";
          };
      default ->
          switch (in.peek()) {
            case Cbor.NULL -> "NULL";
            case Cbor.TRUE, Cbor.FALSE -> "BOOL";
            default -> "N";
          };
    };
  }

  private static void scalarToJson(char type, CborReader in, JsonGenerator json)
      throws IOException {
    switch (type) {
      case 'S' -> json.writeString(in.text());
      case 'B' -> json.writeBinary(in.content(Cbor.BYTES));
      default -> json.writeString(Numbers.read(in).toString());
    }
  }

  /** Transcodes the value whose first token is the parser's current one. */
  static void toCbor(JsonParser json, CborWriter out) throws IOException {
    String type = String.valueOf(json.nextFieldName());
    json.nextToken();
    switch (type) {
      case "S", "N", "B" -> scalarToCbor(type.charAt(0), json, out);
      case "NULL" -> out.nil();
      case "BOOL" -> out.bool(json.getBooleanValue());
      case "M" -> {
        int head = out.reserveHead();
        int count = 0;
        for (; json.nextFieldName() != null; count++) {
          out.text(json.currentName());
          json.nextToken();
          toCbor(json, out);
        }
        out.setHead(head, Cbor.MAP, count);
      }
      case "L" -> elementsToCbor('L', json, out);
      case "SS" -> elementsToCbor('S', json, out.head(Cbor.TAG, TAG_STRING_SET));
      case "NS" -> elementsToCbor('N', json, out.head(Cbor.TAG, TAG_NUMBER_SET));
      case "BS" -> elementsToCbor('B', json, out.head(Cbor.TAG, TAG_BINARY_SET));
      default -> throw new IOException("unknown type of attribute value");
    }
    if (json.nextToken() != JsonToken.END_OBJECT) {
      throw new IOException("an attribute value has several types");
    }
  }

  private static void elementsToCbor(char type, JsonParser json, CborWriter out)
      throws IOException {
    int head = out.reserveHead();
    int count = 0;
    for (; json.nextToken() != JsonToken.END_ARRAY; count++) {
      if (type == 'L') {
        toCbor(json, out);
      } else {
        scalarToCbor(type, json, out);
      }
    }
    out.setHead(head, Cbor.ARRAY, count);
  }

  private static void scalarToCbor(char type, JsonParser json, CborWriter out) throws IOException {
    switch (type) {
      case 'S' -> out.text(json.getText());
      case 'B' -> out.bytes(json.getBinaryValue());
      default -> Numbers.write(out, new BigDecimal(json.getText()));
    }
  }
}
