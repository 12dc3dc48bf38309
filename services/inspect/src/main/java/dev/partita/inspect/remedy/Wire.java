package dev.partita.inspect.remedy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.json.Nulls;
import dev.partita.json.TreeReader;
import dev.partita.json.TreeWriter;
import dev.partita.model.Item;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.Operation;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.JsonProtocol;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.encoding.ItemJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between DynamoDB's JSON, as trees, and typed requests. Not thread-safe. */
public final class Wire {
  private static final JsonFactory JSON = new JsonFactory();
  private static final TreeWriter WRITER =
      new TreeWriter(JSON, Nulls.OMIT, TreeWriter.Layout.COMPACT);
  private static final TreeReader READER = new TreeReader(Nulls.OMIT);

  private final JsonProtocol protocol;
  private @Nullable ApiRequest parsed;

  /** Knows the requests for items, and those of {@code operations}. */
  public Wire(List<Operation<?>> operations) {
    this.protocol =
        new JsonProtocol((request, _) -> parsed = request, operations, /* bindsLazily= */ true);
  }

  /**
   * Parses and checks a request as the server does for a client.
   *
   * @throws ApiException if it is invalid
   */
  public ApiRequest parse(String operation, Map<String, Object> body) {
    parsed = null;
    StringBuilder error = new StringBuilder();
    protocol.handle(
        RequestContext.SERVICE,
        new WireRequest(
            "DynamoDB_20120810." + operation,
            "application/x-amz-json-1.0",
            null,
            WRITER.toBytes(body)),
        source -> error.append(new String(source.encode().body(), StandardCharsets.UTF_8)));
    if (parsed == null) {
      throw ApiException.validation(error.toString());
    }
    return parsed;
  }

  /** A tree as JSON on one line. */
  public static String json(Object tree) {
    return WRITER.toText(tree);
  }

  /** An item in DynamoDB JSON. */
  public static Map<String, Object> tree(Item item) {
    return tree(ItemJson.encode(item));
  }

  static Map<String, Object> tree(byte[] json) {
    try (JsonParser parser = JSON.createParser(json)) {
      parser.nextToken();
      return READER.readObject(parser);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
