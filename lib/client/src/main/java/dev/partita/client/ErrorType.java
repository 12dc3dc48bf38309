package dev.partita.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** Finds the name of the error in a response whose status is not 200. */
public final class ErrorType {
  private static final JsonFactory JSON = new JsonFactory();

  private ErrorType() {}

  /**
   * The part of {@code __type} after its {@code #}, such as {@code ThrottlingException}; {@code
   * HTTP 503} if the body has none. The body may be truncated.
   */
  public static String of(int status, byte[] body) {
    try (JsonParser parser = JSON.createParser(body)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        String name;
        while ((name = parser.nextFieldName()) != null) {
          parser.nextToken();
          if (name.equals("__type")) {
            String type = parser.getText();
            return type.substring(type.lastIndexOf('#') + 1);
          }
          parser.skipChildren();
        }
      }
    } catch (IOException e) {
      // Not JSON, or truncated: use the status.
    }
    return "HTTP " + status;
  }
}
