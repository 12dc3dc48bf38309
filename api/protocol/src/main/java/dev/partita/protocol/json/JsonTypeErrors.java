package dev.partita.protocol.json;

import com.fasterxml.jackson.core.JsonToken;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;

/** AWS's errors for JSON of the wrong type. */
final class JsonTypeErrors {
  private static final String PACKAGE = "com.amazonaws.dynamodb.v20120810.";
  private static final String OBJECT_FOUND = "Start of structure or map found where not expected";

  /** AWS returns this Java exception for a list or map inside another list. */
  private static final String CAST =
      "class sun.reflect.generics.reflectiveObjects.ParameterizedTypeImpl cannot be cast to class"
          + " java.lang.Class (sun.reflect.generics.reflectiveObjects.ParameterizedTypeImpl and"
          + " java.lang.Class are in module java.base of loader 'bootstrap')";

  private JsonTypeErrors() {}

  /** The body is not JSON, or not an object. AWS returns only the error's type. */
  static ApiException malformed() {
    return error("");
  }

  /** A map has the same key twice, or a structure the same member. */
  static ApiException duplicateKey() {
    return error("Duplicate key found in payload");
  }

  static ApiException error(String message) {
    return new ApiException(new ApiError(ErrorType.SERIALIZATION, message));
  }

  /** {@code token} is not the expected scalar, whose type AWS calls {@code type}. */
  static ApiException scalar(JsonToken token, String type) {
    if (token == JsonToken.START_OBJECT) {
      return error(OBJECT_FOUND);
    }
    if (token == JsonToken.START_ARRAY) {
      return type.equals("String")
          ? malformed()
          : error("Unrecognized collection type class java.lang." + type);
    }
    return error(tokenName(token) + " cannot be converted to " + type);
  }

  /** {@code token} is not base 64. */
  static ApiException blob(JsonToken token) {
    if (token == JsonToken.START_OBJECT) {
      return error(OBJECT_FOUND);
    }
    if (token == JsonToken.START_ARRAY) {
      return error("Unrecognized collection type class java.nio.ByteBuffer");
    }
    return error("only base-64-encoded strings are convertible to bytes");
  }

  /** {@code token} is not the expected array. */
  static ApiException list(JsonToken token, boolean inCollection) {
    if (token == JsonToken.START_OBJECT) {
      return error(OBJECT_FOUND);
    }
    return error(inCollection ? CAST : "Unexpected field type");
  }

  /** {@code token} is not the expected map. */
  static ApiException map(JsonToken token, boolean inCollection) {
    if (token == JsonToken.START_ARRAY) {
      return malformed();
    }
    return error(inCollection ? CAST : "Unexpected field type");
  }

  /** {@code token} is not the expected structure {@code name}. */
  static ApiException structure(JsonToken token, String name, boolean inCollection) {
    if (token == JsonToken.START_ARRAY) {
      return error("Unrecognized collection type class " + PACKAGE + name);
    }
    return error(inCollection ? "Unexpected value type in payload" : "Unexpected field type");
  }

  private static String tokenName(JsonToken token) {
    return switch (token) {
      case VALUE_NUMBER_INT -> "NUMBER_VALUE";
      case VALUE_NUMBER_FLOAT -> "DECIMAL_VALUE";
      case VALUE_TRUE -> "TRUE_VALUE";
      case VALUE_FALSE -> "FALSE_VALUE";
      case VALUE_STRING -> "STRING_VALUE";
      case VALUE_NULL,
          VALUE_EMBEDDED_OBJECT,
          NOT_AVAILABLE,
          START_OBJECT,
          END_OBJECT,
          START_ARRAY,
          END_ARRAY,
          FIELD_NAME ->
          "NULL_VALUE";
    };
  }
}
